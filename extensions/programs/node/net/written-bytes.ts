import type { Bytes } from '../../os/tcp/transport.ts';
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

/** A write that waits in a stream's buffer. */
export interface WrittenChunk {
  readonly chunk: Buffer | string;
  readonly encoding: BufferEncoding;
}

/** Returns the number of bytes in a written chunk. */
export function lengthOf(chunk: Buffer | string, encoding: BufferEncoding): number {
  return typeof chunk === 'string' ? Buffer.byteLength(chunk, encoding) : chunk.length;
}

/** Converts several written chunks to one piece of data. */
export function joinChunks(chunks: readonly WrittenChunk[]): Bytes {
  const parts = chunks.map(({ chunk, encoding }) => bytesOf(chunk, encoding));
  return parts.every((part) => typeof part === 'string')
    ? parts.join('')
    : Buffer.concat(parts.map((part) => (typeof part === 'string' ? Buffer.from(part, 'latin1') : part)));
}
