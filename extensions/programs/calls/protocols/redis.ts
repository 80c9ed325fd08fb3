import { createHash } from 'node:crypto';
import { formatValue } from '../../databases/redis/command-action.ts';
import { ErrorReply, ValueReader, parseValue } from '../../databases/redis/protocol.ts';
import type { Value } from '../../databases/redis/protocol.ts';
import { MAX_KEYS, opaque } from './protocol.ts';
import type { Operation, Protocol, Reply, Rows, Unit } from './protocol.ts';

const ASTERISK = 0x2a;
/** Matches control characters other than white space, and the replacement for bytes that are not UTF-8. */
const BINARY = /(?!\s)\p{Cc}|\uFFFD/u;
const HOUSEKEEPING =
  /^(?:auth|client|command|config|hello|info|ping|quit|script|select|p?(?:un)?subscribe)$/i;
const READ_COMMANDS =
  /^(?:m?get|getrange|exists|p?ttl|type|keys|[hsz]?scan|strlen|watch|unwatch|h(?:m?get|getall|exists|keys|vals|len)|l(?:range|len|index)|s(?:members|m?ismember|card)|z(?:(?:rev)?range\w*|m?score|card|count|(?:rev)?rank))$/i;

/** Parses the protocol of Redis. A whole transaction, from MULTI to EXEC, is one operation. */
export class RedisProtocol implements Protocol {
  private readonly node: string;
  private isOpaque = false;
  private unread: Buffer = Buffer.alloc(0);
  /** The commands since MULTI; null outside a transaction. */
  private queued: string[] | null = null;
  private readonly values = new ValueReader();

  constructor(node: string) {
    this.node = node;
  }

  split(data: Buffer): readonly Unit[] {
    this.unread = Buffer.concat([this.unread, data]);
    const units: Unit[] = [];
    while (this.unread.length > 0) {
      // Anything but an array is TLS or an inline command, which is not parsed.
      this.isOpaque ||= this.unread[0] !== ASTERISK;
      const found = this.isOpaque ? { value: null, end: this.unread.length } : parseValue(this.unread, 0);
      if (found === null || found.end <= 0) break;
      const bytes = this.unread.subarray(0, found.end);
      this.unread = this.unread.subarray(found.end);
      const args = Array.isArray(found.value) ? found.value.map(String) : null;
      units.push(
        args === null ? opaque(bytes) : { bytes, operation: this.operationOf(args), hasReply: true },
      );
    }
    return units;
  }

  replies(data: Buffer): readonly Reply[] {
    if (this.isOpaque) return [];
    return this.values
      .take(data)
      .filter(({ isPushed }) => !isPushed)
      .map(({ value }) => ({
        result: formatValue(value),
        isError: value instanceof ErrorReply,
        isInTransaction: false,
        rows: rowsIn(value),
      }));
  }

  private operationOf([name = '', ...rest]: readonly string[]): Operation | null {
    // A client sends a script's text only the first time.
    const isScript = /^eval(?:sha)?$/i.test(name);
    const verb = isScript ? 'EVAL' : name.toUpperCase();
    let text = (isScript ? [verb, '…', ...rest.slice(2)] : [verb, ...rest]).map(printable).join(' ');
    if (verb === 'MULTI') this.queued = [];
    if (this.queued !== null) {
      this.queued.push(text);
      if (verb !== 'EXEC' && verb !== 'DISCARD') return null;
      text = this.queued.join('; ');
      this.queued = null;
    }
    if (HOUSEKEEPING.test(verb)) return null;
    const commands = verb === 'EXEC' ? text.split('; ').slice(1, -1) : [text];
    const pattern = commands.map(commandPattern).join('; ');
    return {
      text,
      shape: verb,
      pattern,
      reads: [this.node],
      writes: READ_COMMANDS.test(verb) ? [] : [this.node],
    };
  }
}

/** Returns the name of a command and its first key, without the parts that have digits. */
function commandPattern(command: string): string {
  const words = command.split(' ', 3);
  return words
    .slice(0, words[1] === '…' ? 3 : 2)
    .join(' ')
    .replace(/[\w-]*\d[\w-]*/g, '?');
}

/** Strings count as rows. `OK` and a positive number count as a change, because that is how writes reply. */
function rowsIn(reply: Value): Rows {
  const valuesIn = (value: Value): readonly Value[] =>
    value instanceof Map
      ? [...(value as ReadonlyMap<Value, Value>).values()]
      : Array.isArray(value)
        ? (value as readonly Value[]).slice(0, MAX_KEYS).flatMap(valuesIn)
        : [value];
  const values = valuesIn(reply).slice(0, MAX_KEYS);
  return {
    keys: values.filter((value): value is string => typeof value === 'string' && value !== 'OK'),
    changed: Number(values.some((value) => value === 'OK' || (typeof value === 'number' && value > 0))),
  };
}

/** Replaces a binary argument by a digest, because calls are told apart by their texts. */
function printable(argument: string): string {
  if (!BINARY.test(argument)) return argument;
  return `(binary ${createHash('sha256').update(argument).digest('hex').slice(0, 8)})`;
}
