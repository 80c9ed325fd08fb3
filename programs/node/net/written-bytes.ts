import type { Bytes } from '../../os/tcp/connection.ts';
import { withCode } from '../internal/argument-errors.ts';

/** The encodings in which each ASCII character is encoded as the same single byte. */
const PLAIN: ReadonlySet<string> = new Set(['utf8', 'utf-8', 'latin1', 'ascii', 'binary']);

/** Converts a written chunk to bytes. Most strings are ASCII, and need no conversion. */
export function bytesOf(chunk: Buffer | string, encoding: BufferEncoding | 'buffer'): Bytes {
  if (typeof chunk !== 'string') return chunk;
  if (encoding === 'buffer')
    throw withCode(new TypeError('Second argument must be a buffer'), 'ERR_INVALID_ARG_TYPE');
  const isPlain = PLAIN.has(encoding) && Buffer.byteLength(chunk) === chunk.length;
  return isPlain ? chunk : Buffer.from(chunk, encoding);
}
