import { program } from '../../runtime/current.ts';
import { abortError } from '../internal/abort-error.ts';
import { bytesOf, isDescriptor, optionsOf } from './arguments.ts';
import type { FileOptions } from './arguments.ts';
import { calls } from './calls.ts';
import { later, synced } from './async-calls.ts';
import { pieceOf } from './system-call.ts';

/** @throws if the signal is aborted */
function expectWanted({ signal }: FileOptions): void {
  if (signal?.aborted === true) throw abortError(signal);
}

/** Reads a whole file, by path or descriptor. */
export async function readWhole(file: unknown, given?: unknown): Promise<string | Buffer> {
  const options = optionsOf(given);
  expectWanted(options);
  const data = await later(calls.readFile(file, given));
  expectWanted(options);
  return data;
}

/** Opens and truncates the file first, and writes later, as Node does: a crash or a reader may come in between. */
export async function writeWhole(file: unknown, data: unknown, given?: unknown): Promise<void> {
  const options = optionsOf(given);
  const parts = partsOf(data);
  calls.writeFile(file, parts === null ? data : '', given);
  expectWanted(options);
  const descriptor = isDescriptor(file)
    ? file
    : await later(calls.open(file, options.flag || 'w', options.mode));
  try {
    await writeParts(descriptor, parts ?? [data], options);
    if (options.flush === true) await synced(descriptor);
  } finally {
    if (descriptor !== file) program().files.close(descriptor);
  }
}

/** Writes to a file that is open. */
export async function writeToOpen(descriptor: number, data: unknown, given?: unknown): Promise<void> {
  const parts = partsOf(data);
  calls.writeFile(descriptor, parts === null ? data : '', given);
  await writeParts(descriptor, parts ?? [data], optionsOf(given));
}

async function writeParts(
  descriptor: number,
  parts: Iterable<unknown> | AsyncIterable<unknown>,
  options: FileOptions,
): Promise<void> {
  for await (const part of parts) {
    const bytes = bytesOf(part, options.encoding, 'buffer');
    let count = 0;
    do {
      expectWanted(options);
      count += await later(calls.write(descriptor, pieceOf(bytes, count)));
    } while (count < bytes.length);
  }
}

/** Writes at the end of a file. */
export async function appendWhole(file: unknown, data: unknown, given?: unknown): Promise<void> {
  return writeWhole(file, data, appending(given));
}

/** Options of a function that appends. */
export function appending(given: unknown): FileOptions {
  const options = optionsOf(given);
  return { ...options, flag: options.flag || 'a' };
}

/** The chunks of data given as a stream or other iterable; null for any other data. */
function partsOf(data: unknown): Iterable<unknown> | AsyncIterable<unknown> | null {
  const isWhole = typeof data !== 'object' || data === null || ArrayBuffer.isView(data);
  return isWhole || !(Symbol.iterator in data || Symbol.asyncIterator in data)
    ? null
    : (data as Iterable<unknown>);
}
