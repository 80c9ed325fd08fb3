import type { Library } from './library.ts';

const INTEGER = 1;
const FLOAT = 2;
const TEXT = 3;
const BLOB = 4;

/** SQLite copies what it is given at once. */
const TRANSIENT = -1;

const MIN_INT64 = -(2n ** 63n);
const MAX_INT64 = 2n ** 63n - 1n;

/** How values of SQLite become values of JavaScript where there is a choice. */
export interface ValueConverters {
  /** A whole number, which has up to 64 bits. */
  readonly integer: (value: bigint) => number | bigint;
  readonly blob: (bytes: Buffer) => Uint8Array;
}

/** A value of the row that a statement has come to (`at`: the statement and the column), or one that a function was called with. */
export function readValue(
  library: Library,
  from: 'column' | 'value',
  at: readonly number[],
  reading: ValueConverters,
): unknown {
  const { calls } = library;
  const bytesAt = (start: number): Buffer =>
    library.bytes.subarray(start, start + calls[`sqlite3_${from}_bytes`](...at));
  switch (calls[`sqlite3_${from}_type`](...at)) {
    case INTEGER:
      return reading.integer(calls[`sqlite3_${from}_int64`](...at));
    case FLOAT:
      return calls[`sqlite3_${from}_double`](...at);
    case TEXT:
      return bytesAt(calls[`sqlite3_${from}_text`](...at)).toString('utf8');
    case BLOB:
      return reading.blob(Buffer.from(bytesAt(calls[`sqlite3_${from}_blob`](...at))));
    default:
      return null;
  }
}

/** Why a value cannot be given to SQLite: it has no type for it, or the number has more than 64 bits. */
export type ConversionFailure = 'type' | 'size';

/**
 * Gives SQLite a value: for the parameter of a statement (`at`: the statement and its number), or as the result of a function. Returns
 * null if that was possible.
 */
export function writeValue(
  library: Library,
  to: 'bind' | 'result',
  at: readonly number[],
  value: unknown,
): ConversionFailure | null {
  const { calls } = library;
  if (typeof value === 'number') calls[`sqlite3_${to}_double`](...at, value);
  else if (typeof value === 'bigint') {
    if (value < MIN_INT64 || value > MAX_INT64) return 'size';
    calls[`sqlite3_${to}_int64`](...at, value);
  } else if (typeof value === 'string')
    library.withText(value, (text, length) => calls[`sqlite3_${to}_text`](...at, text, length, TRANSIENT));
  else if (ArrayBuffer.isView(value))
    library.withBytes(bytesOf(value), (bytes, length) =>
      calls[`sqlite3_${to}_blob`](...at, bytes, length, TRANSIENT),
    );
  else if (value === null) calls[`sqlite3_${to}_null`](...at);
  else return 'type';
  return null;
}

function bytesOf({ buffer, byteOffset, byteLength }: ArrayBufferView): Uint8Array {
  return new Uint8Array(buffer, byteOffset, byteLength);
}
