import { program } from '../../runtime/current.ts';
import { abortError } from '../internal/abort-error.ts';
import { bytesOf, isDescriptor, optionsOf } from './arguments.ts';
import type { FileOptions } from './arguments.ts';
import { calls } from './calls.ts';
import { callAsync, fsyncAsync } from './async-calls.ts';
import { nextChunk } from './system-call.ts';

/** Throws an `AbortError` if the options' signal is aborted. */
function throwIfAborted({ signal }: FileOptions): void {
  if (signal?.aborted === true) throw abortError(signal);
}

/** Reads a whole file, by path or descriptor. */
export async function readWhole(file: unknown, given?: unknown): Promise<string | Buffer> {
  const options = optionsOf(given);
  throwIfAborted(options);
  const data = await callAsync(calls.readFile(file, given));
  throwIfAborted(options);
  return data;
}

/**
 * Writes a whole file asynchronously. Like Node, it opens and truncates the file first and writes later, so a
 * crash or a reader may come in between.
 */
export async function writeWhole(file: unknown, data: unknown, given?: unknown): Promise<void> {
  const options = optionsOf(given);
  const parts = chunksOf(data);
  calls.writeFile(file, parts === null ? data : '', given);
  throwIfAborted(options);
  const descriptor = isDescriptor(file)
    ? file
    : await callAsync(calls.open(file, options.flag || 'w', options.mode));
  try {
    await writeChunks(descriptor, parts ?? [data], options);
    if (options.flush === true) await fsyncAsync(descriptor);
  } finally {
    if (descriptor !== file) program().files.close(descriptor);
  }
}

/** Writes to a file that is open. */
export async function writeToDescriptor(descriptor: number, data: unknown, given?: unknown): Promise<void> {
  const parts = chunksOf(data);
  calls.writeFile(descriptor, parts === null ? data : '', given);
  await writeChunks(descriptor, parts ?? [data], optionsOf(given));
}

async function writeChunks(
  descriptor: number,
  parts: Iterable<unknown> | AsyncIterable<unknown>,
  options: FileOptions,
): Promise<void> {
  for await (const part of parts) {
    const bytes = bytesOf(part, options.encoding, 'buffer');
    let count = 0;
    do {
      throwIfAborted(options);
      count += await callAsync(calls.write(descriptor, nextChunk(bytes, count)));
    } while (count < bytes.length);
  }
}

/** Writes at the end of a file. */
export async function appendWhole(file: unknown, data: unknown, given?: unknown): Promise<void> {
  return writeWhole(file, data, appendOptions(given));
}

/** Parses the options of an append function, with `'a'` as the default flag. */
export function appendOptions(given: unknown): FileOptions {
  const options = optionsOf(given);
  return { ...options, flag: options.flag || 'a' };
}

/** The chunks of data given as a stream or other iterable; null for any other data. */
function chunksOf(data: unknown): Iterable<unknown> | AsyncIterable<unknown> | null {
  const isWhole = typeof data !== 'object' || data === null || ArrayBuffer.isView(data);
  return isWhole || !(Symbol.iterator in data || Symbol.asyncIterator in data)
    ? null
    : (data as Iterable<unknown>);
}
