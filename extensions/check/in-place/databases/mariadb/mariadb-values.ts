import { readLength } from '../../../../programs/api/calls.ts';

/** COM_STMT_EXECUTE begins with its code, the id of the statement, flags and a count of iterations. */
const EXECUTE_HEADER_BYTES = 10;
const STATUS_AND_WARNINGS_BYTES = 4;
const SESSION_TRACK_SCHEMA = 1;
/** The sizes of the binary types that have no length before their values: the integers, the floats, NULL and YEAR. */
const FIXED_SIZES: Readonly<Record<number, number>> = {
  1: 1,
  2: 2,
  3: 4,
  4: 4,
  5: 8,
  6: 0,
  8: 8,
  9: 4,
  13: 2,
};

/** Encodes a value of less than 16 MB with its length. */
export function withLength(value: Buffer): Buffer {
  const size = value.length < 0xfb ? 0 : value.length < 0x1_0000 ? 2 : 3;
  const head = Buffer.alloc(1 + size, size === 0 ? value.length : 0xfa + size);
  if (size > 0) head.writeUIntLE(value.length, 1, size);
  return Buffer.concat([head, value]);
}

/** Changes the values of a text row or a column definition. Each text has one character for each byte. */
export function mapValues(body: Buffer, change: (text: string) => string): Buffer {
  const parts: Buffer[] = [];
  for (let at = 0; at < body.length;) {
    const [length, start] = readLength(body, at);
    const text = body.toString('latin1', start, start + length);
    const changed = change(text);
    parts.push(
      changed === text ? body.subarray(at, start + length) : withLength(Buffer.from(changed, 'latin1')),
    );
    at = start + length;
  }
  return Buffer.concat(parts);
}

/** Changes the name of the current database in an OK packet that reports changes of the session's state. */
export function mapCurrentDatabase(ok: Buffer, change: (text: string) => string): Buffer {
  const [infoLength, infoAt] = readLength(
    ok,
    readLength(ok, readLength(ok, 1)[1])[1] + STATUS_AND_WARNINGS_BYTES,
  );
  const stateAt = infoAt + infoLength;
  if (stateAt >= ok.length) return ok;
  const entries: Buffer[] = [];
  for (let [, at] = readLength(ok, stateAt); at < ok.length;) {
    const [length, start] = readLength(ok, at + 1);
    const data = ok.subarray(start, start + length);
    entries.push(
      ok.subarray(at, at + 1),
      withLength(ok[at] === SESSION_TRACK_SCHEMA ? mapValues(data, change) : data),
    );
    at = start + length;
  }
  return Buffer.concat([ok.subarray(0, stateAt), withLength(Buffer.concat(entries))]);
}

/** The parameters of one prepared statement, of which some hold the name of a database. */
export class NameParameters {
  private readonly indexes: readonly number[];
  private readonly count: number;
  /** Two bytes for each parameter. A client may send them only with the first execution. */
  private types: Buffer = Buffer.alloc(0);

  constructor(indexes: readonly number[], count: number) {
    this.indexes = indexes;
    this.count = count;
  }

  /** Replaces the names in the body of a COM_STMT_EXECUTE. */
  async rewrite(body: Buffer, lookUp: (name: string) => Promise<string>): Promise<Buffer> {
    if (this.indexes.length === 0) return body;
    let at = EXECUTE_HEADER_BYTES + Math.ceil(this.count / 8) + 1;
    if (body[at - 1] === 1) this.types = body.subarray(at, (at += 2 * this.count));
    const parts = [body.subarray(0, at)];
    for (let index = 0; 2 * index < this.types.length && at < body.length; index += 1) {
      const isNull = (body.readUInt8(EXECUTE_HEADER_BYTES + (index >> 3)) & (1 << (index % 8))) !== 0;
      const size = isNull ? 0 : FIXED_SIZES[this.types.readUInt8(2 * index)];
      const [length, start] = size === undefined ? readLength(body, at) : [size, at];
      const value = body.toString('utf8', start, start + length);
      const name = size === undefined && this.indexes.includes(index) ? await lookUp(value) : value;
      parts.push(name === value ? body.subarray(at, start + length) : withLength(Buffer.from(name)));
      at = start + length;
    }
    return Buffer.concat([...parts, body.subarray(at)]);
  }
}
