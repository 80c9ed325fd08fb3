import { plainCopy } from '../encoding/plain-copy.ts';
import { outcomeOf } from '../machines/batch-machine.ts';
import { CommandTooLargeError, MAX_COMMAND_BYTES } from './command-size.ts';
import { RaftError } from './raft-error.ts';

/**
 * Returns a command or query after a JSON round trip, with its size in bytes. The local member must apply
 * exactly the value that the other members receive.
 */
export function toWireValue<Value>(
  value: Value,
  what: string,
  { machine }: { readonly machine: object },
): readonly [sent: Value, bytes: number] {
  // Values for a plain machine are not checked strictly, because programs may rely on JSON's conversions,
  // such as that of a Date.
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
