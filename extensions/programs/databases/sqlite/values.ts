import type { Library } from './library.ts';

const INTEGER = 1;
const FLOAT = 2;
const TEXT = 3;
const BLOB = 4;

/** `SQLITE_TRANSIENT`, which makes SQLite copy a value immediately. */
const TRANSIENT = -1;

const MIN_INT64 = -(2n ** 63n);
const MAX_INT64 = 2n ** 63n - 1n;

/** Converters for the SQLite types that have more than one JavaScript representation. */
export interface ValueConverters {
  /** Converts a 64-bit integer. */
  readonly integer: (value: bigint) => number | bigint;
  readonly blob: (bytes: Buffer) => Uint8Array;
}

/**
 * Reads a column of a statement's current row, or an argument of a user-defined function. `at` holds the
 * statement and column, or the value's pointer.
 */
export function readValue(
  library: Library,
  from: 'column' | 'value',
  at: readonly number[],
  converters: ValueConverters,
): unknown {
  const { calls } = library;
  const bytesAt = (start: number): Buffer =>
    library.bytes.subarray(start, start + calls[`sqlite3_${from}_bytes`](...at));
  switch (calls[`sqlite3_${from}_type`](...at)) {
    case INTEGER:
      return converters.integer(calls[`sqlite3_${from}_int64`](...at));
    case FLOAT:
      return calls[`sqlite3_${from}_double`](...at);
    case TEXT:
      return bytesAt(calls[`sqlite3_${from}_text`](...at)).toString('utf8');
    case BLOB:
      return converters.blob(Buffer.from(bytesAt(calls[`sqlite3_${from}_blob`](...at))));
    default:
      return null;
  }
}

/**
 * The reason why a value cannot be passed to SQLite: its type is unsupported, or it is an integer of more
 * than 64 bits.
 */
export type ConversionFailure = 'type' | 'size';

/**
 * Passes a value to SQLite as a statement's parameter or a function's result. `at` holds the statement and
 * parameter index, or the function's context. Returns the reason if that fails, and otherwise null.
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
