import { dataOf, send } from '../api-client.ts';
import { check } from '../observations.ts';
import { write } from './ledger.ts';

/** Writes through one controller, and checks that a backup which another one then takes reaches that entry. */
export async function writeAndBackUp(writer: string, host: string): Promise<void> {
  const written = await write(writer);
  const backup = await send(host, 'GET /backup');
  if (written.status !== 200 || backup.status !== 200) return;
  const { log } = JSON.parse(backup.text.slice(backup.text.indexOf('{"raft":'))) as {
    readonly log: { readonly baseIndex: number; readonly entries: readonly unknown[] };
  };
  const [index, last] = [Number(dataOf(written)['index']), log.baseIndex + log.entries.length];
  check(
    'acknowledged-is-kept',
    last >= index,
    `a backup of ${host} ends at entry ${last}, before the write ${index}`,
  );
}
