import { MAX_DEPTH, checkPlain } from '../encoding/plain-copy.ts';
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
  const json = outcomeOf(() => {
    const text = JSON.stringify('initial' in machine ? value : checkPlain(value)) as string | undefined;
    if (text === undefined) return undefined;
    const bytes = Buffer.byteLength(text);
    const sent = bytes > MAX_COMMAND_BYTES ? value : (JSON.parse(text) as Value);
    // Only a long text can be nested too deeply.
    if ('initial' in machine && bytes > 2 * MAX_DEPTH && bytes <= MAX_COMMAND_BYTES) checkPlain(sent);
    return [sent, bytes] as const;
  });
  if ('error' in json || json.value === undefined) {
    const why = 'error' in json ? ` (${json.error})` : '';
    throw new RaftError('COMMAND_FAILED', `a ${what} has to be plain JSON data${why}`);
  }
  const [, bytes] = json.value;
  if (bytes > MAX_COMMAND_BYTES) throw new CommandTooLargeError(what, bytes);
  return json.value;
}
