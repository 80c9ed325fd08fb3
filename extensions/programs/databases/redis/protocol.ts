/** A decoded RESP value: a scalar, an error, an array or a `Map`. */
export type Value =
  | string
  | number
  | boolean
  | null
  | ErrorReply
  | readonly Value[]
  | ReadonlyMap<Value, Value>;

/** An error reply of the server. */
export class ErrorReply {
  readonly message: string;

  constructor(message: string) {
    this.message = message;
  }
}

/** Converts a scalar to a string. Returns an empty string for arrays, maps, errors, null and undefined. */
export function textIn(value: Value | undefined): string {
  return typeof value === 'object' || value === undefined ? '' : String(value);
}

/** A parsed value, and the offset at which the next one begins. */
export interface ParsedValue {
  readonly value: Value;
  readonly end: number;
  /** Whether the value is a RESP3 push message, such as a Pub/Sub message. */
  readonly isPushed: boolean;
}

const LINE = '\r\n';

/** Parses the RESP2 or RESP3 value at an offset. Returns null if it is incomplete or invalid. */
export function parseValue(bytes: Buffer, at: number): ParsedValue | null {
  const line = bytes.indexOf(LINE, at);
  if (line < 0) return null;
  const kind = String.fromCharCode(bytes[at] ?? 0);
  const text = bytes.toString('utf8', at + 1, line);
  const next = line + LINE.length;
  const found = (value: Value, end = next): ParsedValue => ({ value, end, isPushed: kind === '>' });
  switch (kind) {
    case '+':
    case '(':
      return found(text);
    case '-':
      return found(new ErrorReply(text));
    case ':':
    case ',':
      return found(Number(text));
    case '#':
      return found(text === 't');
    case '_':
      return found(null);
    case '$':
    case '=':
    case '!': {
      if (text === '-1') return found(null);
      const end = next + Number(text);
      if (!(end + LINE.length <= bytes.length)) return null;
      const content = bytes.toString('utf8', kind === '=' ? next + 'txt:'.length : next, end);
      return found(kind === '!' ? new ErrorReply(content) : content, end + LINE.length);
    }
    case '*':
    case '~':
    case '>':
      if (text === '-1') return found(null);
      return parseArray(bytes, next, Number(text), found);
    case '%':
      return parseArray(bytes, next, 2 * Number(text), (values, end) => found(mapOf(values), end));
    case '|': {
      // Skip the attributes of the value that follows.
      const attributes = parseArray(bytes, next, 2 * Number(text), found);
      return attributes === null ? null : parseValue(bytes, attributes.end);
    }
    default:
      return null;
  }
}

function parseArray(
  bytes: Buffer,
  at: number,
  count: number,
  found: (values: readonly Value[], end: number) => ParsedValue,
): ParsedValue | null {
  const values: Value[] = [];
  let end = at;
  while (values.length < count) {
    const next = parseValue(bytes, end);
    if (next === null) return null;
    values.push(next.value);
    end = next.end;
  }
  return Number.isNaN(count) ? null : found(values, end);
}

function mapOf(values: readonly Value[]): ReadonlyMap<Value, Value> {
  const map = new Map<Value, Value>();
  for (let at = 0; at + 1 < values.length; at += 2) map.set(values[at] ?? null, values[at + 1] ?? null);
  return map;
}

/** Parses RESP values from a stream that arrives in chunks. */
export class ValueReader {
  private rest: Buffer = Buffer.alloc(0);

  /** Whether no incomplete value is buffered. */
  get isEmpty(): boolean {
    return this.rest.length === 0;
  }

  /** Appends data to the buffer, and returns the values that are now complete. */
  take(data: Buffer): readonly ParsedValue[] {
    this.rest = this.rest.length === 0 ? data : Buffer.concat([this.rest, data]);
    const values: ParsedValue[] = [];
    let at = 0;
    for (let next = parseValue(this.rest, at); next !== null; next = parseValue(this.rest, at)) {
      values.push(next);
      at = next.end;
    }
    this.rest = this.rest.subarray(at);
    return values;
  }
}

/** Parses a client's commands from a stream that arrives in chunks. */
export class CommandReader {
  private rest: Buffer = Buffer.alloc(0);

  /** Appends data to the buffer, and returns the commands that are now complete, each with its arguments. */
  take(data: Buffer): readonly (readonly string[])[] {
    this.rest = this.rest.length === 0 ? data : Buffer.concat([this.rest, data]);
    const commands: (readonly string[])[] = [];
    let at = 0;
    while (at < this.rest.length) {
      const next = this.rest[at] === ASTERISK ? parseValue(this.rest, at) : parseInlineCommand(this.rest, at);
      if (next === null) break;
      at = next.end;
      if (Array.isArray(next.value) && next.value.length > 0) commands.push(next.value.map(String));
    }
    this.rest = this.rest.subarray(at);
    return commands;
  }
}

const ASTERISK = 0x2a;

/** Parses an inline command: one line of space-separated arguments. */
function parseInlineCommand(bytes: Buffer, at: number): Pick<ParsedValue, 'value' | 'end'> | null {
  const line = bytes.indexOf('\n', at);
  if (line < 0) return null;
  const args = bytes
    .toString('utf8', at, line)
    .split(/\s+/)
    .filter((word) => word !== '');
  return { value: args, end: line + 1 };
}

/** Encodes a command as a RESP array of bulk strings. */
export function encodeCommand(args: readonly string[]): Buffer {
  const parts = args.map((word) => `$${Buffer.byteLength(word)}${LINE}${word}${LINE}`);
  return Buffer.from(`*${args.length}${LINE}${parts.join('')}`);
}
