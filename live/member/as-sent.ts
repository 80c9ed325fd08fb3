import { plainCopy } from '../encoding/plain-copy.ts';
import { outcomeOf } from '../machines/packed-machine.ts';
import { CommandTooLargeError, MAX_COMMAND_BYTES } from './command-size.ts';
import { RaftError } from './raft-error.ts';

/** What the others get of a command or a query, and its size: the own process must not apply anything else. */
export function asSent<Value>(
  value: Value,
  what: string,
  { machine }: { readonly machine: object },
): readonly [sent: Value, bytes: number] {
  // Programs with a plain machine may rely on what JSON makes of other values, such as of a date.
  const json = outcomeOf(
    () => JSON.stringify('initial' in machine ? value : plainCopy(value)) as string | undefined,
  );
  if ('error' in json || json.value === undefined) {
    const why = 'error' in json ? ` (${json.error})` : '';
    throw new RaftError('COMMAND_FAILED', `a ${what} has to be plain JSON data${why}`);
  }
  const bytes = Buffer.byteLength(json.value);
  if (bytes > MAX_COMMAND_BYTES) throw new CommandTooLargeError(what, bytes);
  return [JSON.parse(json.value) as Value, bytes];
}
