import { send } from '../api-client.ts';
import { check } from '../observations.ts';
import { write } from './ledger.ts';

/**
 * Checks that a leader whose files are gone acknowledges no write. A follower may, because it only passes the write on,
 * and a leader cannot become the follower of another one without a save.
 */
export async function expectNoAcknowledgement(host: string): Promise<void> {
  if ((await send(host, 'GET /health-checks/controller/raft')).status !== 200) return;
  const { status } = await write(host);
  check(
    'acknowledged-is-stored',
    status !== 200,
    `${host} has acknowledged a write after it had lost its files`,
  );
}
