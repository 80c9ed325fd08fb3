import type { TracedAction } from '../../../../sim/index.ts';
import type { StatementAction } from '../shared/statement-action.ts';
import type { CommandTable } from './commands.ts';
import type { CompletedCommand } from './conversation.ts';
import { CommandReader, ErrorReply, ValueReader, textIn } from './protocol.ts';
import type { Value } from './protocol.ts';

/** Returns the trace action for a command, with the keys that it reads and changes. */
export function commandAction(
  { command, reply: response }: CompletedCommand,
  commands: CommandTable,
): TracedAction {
  const { reads, changes } = commands.keysIn(command);
  const did = {
    kind: 'statement',
    reads: reads.filter((key) => !changes.includes(key)),
    changes: response instanceof ErrorReply ? [] : changes,
    result: formatValue(response),
  } satisfies StatementAction;
  return { did, reads, changes: did.changes };
}

/** Formats a server reply for people to read. */
export function formatValue(value: Value): string {
  if (value === null) return 'nothing';
  if (value instanceof ErrorReply) return `the error "${value.message}"`;
  if (value instanceof Map) {
    const fields = [...(value as ReadonlyMap<Value, Value>)];
    return `{ ${fields.map(([name, each]) => `${formatValue(name)}: ${formatValue(each)}`).join(', ')} }`;
  }
  if (Array.isArray(value)) return `[${(value as readonly Value[]).map(formatValue).join(', ')}]`;
  return textIn(value);
}

/** Formats Redis commands or replies for the trace. Returns null if the bytes belong to another protocol. */
export function formatExchange(bytes: Buffer, to: 'client' | 'server'): string | null {
  if (bytes.length === 0 || !isComplete(bytes)) return null;
  if (to === 'client') {
    const found = new ValueReader().take(bytes);
    return found.length === 0 ? null : found.map(({ value }) => formatValue(value)).join('; ');
  }
  if (!bytes.subarray(0, 1).equals(Buffer.from('*'))) return null;
  const commands = new CommandReader().take(bytes);
  return commands.length === 0 ? null : commands.map((args) => args.map(formatArgument).join(' ')).join('; ');
}

function isComplete(bytes: Buffer): boolean {
  const reader = new ValueReader();
  reader.take(bytes);
  return reader.isEmpty;
}

/** Formats a command argument as it would be typed, with quotes if needed. */
function formatArgument(word: string): string {
  return word === '' || /[\s"']/.test(word) ? JSON.stringify(word) : word;
}
