import { readdir, rename, rm, stat } from 'node:fs/promises';
import { join } from 'node:path';
import { NotPlainError, plainCopy } from '../../encoding/plain-copy.ts';
import { StartError } from '../../start-error.ts';
import { syncFolder, writeNewFile } from '../../storage/durable-folder.ts';
import { recordOf, textOf } from '../../storage/records.ts';
import { DamagedStateFile, missingFile } from '../../storage/state-file-error.ts';
import { storedRecords } from '../../storage/stored-records.ts';
import { newId } from './stored-state-ref.ts';

/**
 * Describes an immutable snapshot file of a streaming machine. The file holds records with arrays of state
 * items, followed by {@link END}.
 */
export interface SnapshotFile {
  readonly position: number;
  /** The snapshot's unique id. Files with the same id have the same bytes on all members. */
  readonly id: string;
  readonly bytes: number;
}

/** The record that marks the end of a sequence of records. */
export const END = recordOf('null');

/**
 * The approximate size of a snapshot or journal record, in characters. The member is blocked while it encodes
 * or decodes one.
 */
export const RECORD_SIZE = 64 * 1024;

/** Returns the file name of a snapshot. */
export function snapshotName({ position, id }: Omit<SnapshotFile, 'bytes'>): string {
  return `snapshot-${position}-${id}`;
}

/** Parses a snapshot's position and id from its file name, or returns null for any other name. */
export function parseSnapshotName(name: string): Omit<SnapshotFile, 'bytes'> | null {
  const [, position, id] = /^snapshot-(\d+)-([0-9a-f]+)$/.exec(name) ?? [];
  return id === undefined ? null : { position: Number(position), id };
}

/**
 * Returns the latest snapshot in a folder that was taken at or before a position.
 *
 * @throws {DamagedStateFile} if there is none
 */
export async function findSnapshot(folder: string, position: number): Promise<Omit<SnapshotFile, 'bytes'>> {
  const names = await readdir(folder).catch((error: unknown) => {
    throw missingFile(folder, error);
  });
  const [found] = names
    .flatMap((name) => parseSnapshotName(name) ?? [])
    .filter((each) => each.position <= position)
    .sort((a, b) => b.position - a.position);
  if (found === undefined) throw missingFile(`the snapshot in ${folder}`);
  return found;
}

/**
 * Writes a snapshot file with the items as they are at the time of this call. After a crash or an abort
 * through `signal`, no partial file has a snapshot's name.
 */
export async function writeSnapshot(
  folder: string,
  position: number,
  items: Iterable<unknown> | AsyncIterable<unknown>,
  signal: AbortSignal,
): Promise<SnapshotFile> {
  const id = newId();
  const path = join(folder, snapshotName({ position, id }));
  await writeNewFile(`${path}.new`, recordsOf(captureItems(items), signal)).catch(async (error: unknown) => {
    await rm(`${path}.new`, { force: true });
    throw error;
  });
  await rename(`${path}.new`, path);
  await syncFolder(folder);
  return { position, id, bytes: (await stat(path)).size };
}

/**
 * Reads a snapshot file, and passes its items to `restore` to build a state.
 *
 * @throws {DamagedStateFile} if the file is damaged, even if `restore` catches the error
 * @throws {StartError} if `restore` fails
 */
export async function readSnapshot<Item, State>(
  path: string,
  restore: (items: AsyncIterable<Item>) => Promise<State>,
): Promise<State> {
  const read = { isComplete: false, damage: null as Error | null };
  async function* items(): AsyncGenerator<Item> {
    try {
      for await (const record of storedRecords(path)) {
        read.isComplete = record.equals(END);
        if (read.isComplete) return;
        for (const item of JSON.parse(textOf(record)) as Item[]) yield item;
      }
    } catch (error) {
      if (error instanceof DamagedStateFile) read.damage = error;
      throw error;
    }
  }
  try {
    const state = await restore(items());
    if (!read.isComplete) throw new Error('it has to read all of its items, with for await');
    if (state === undefined) throw new Error('it has to return the state');
    return state;
  } catch (error) {
    throw read.damage ?? new StartError(`restore() has failed with ${path}: ${String(error)}`);
  }
}

/**
 * Captures as much of a snapshot's items as possible before further commands change the state. A synchronous
 * iterable is copied whole, and an async iterable is started.
 */
function captureItems(
  items: Iterable<unknown> | AsyncIterable<unknown>,
): Iterable<unknown> | AsyncIterable<unknown> {
  if (Symbol.iterator in items) return copyItems(items);
  if (!(Symbol.asyncIterator in items)) throw new TypeError('it has to return an iterable, such as an array');
  const iterator = items[Symbol.asyncIterator]();
  let first: Promise<IteratorResult<unknown>> | null = iterator.next();
  // A rejection is handled later, when the promise is awaited after the file is open.
  first.catch(() => undefined);
  const next = async (): Promise<IteratorResult<unknown>> => {
    const result = await (first ?? iterator.next());
    first = null;
    try {
      return result.done === true ? result : { value: withinLimits(copyOf, result.value) };
    } catch (error) {
      // A loop does not end an iterator whose `next` has thrown.
      await iterator.return?.();
      throw error;
    }
  };
  const end = async (): Promise<IteratorResult<unknown>> =>
    (await iterator.return?.()) ?? { done: true, value: undefined };
  return { [Symbol.asyncIterator]: () => ({ next, return: end }) };
}

/**
 * Returns deep copies of the items. Items that are arrays, such as the entries of a `Map`, are flattened into
 * their length and elements. The member is blocked during the copy, and a million small arrays would spend
 * most of that time in the garbage collector.
 */
function copyItems(items: Iterable<unknown>): Iterable<unknown> {
  const flat: unknown[] = [];
  for (const item of items) {
    flat.push(Array.isArray(item) ? item.length : -1);
    for (const part of Array.isArray(item) ? item : [item]) flat.push(withinLimits(copyOf, part));
  }
  return (function* () {
    for (let at = 0; at < flat.length;) {
      const length = flat[at] as number;
      yield length < 0 ? flat[at + 1] : flat.slice(at + 1, at + 1 + length);
      at += 1 + Math.abs(length);
    }
  })();
}

/** Items have no limit on their levels, apart from the size of the stack. */
function copyOf(item: unknown): unknown {
  return plainCopy(item, Infinity);
}

/** @throws {NotPlainError} if the item overflows the stack, or its text is too long for a string */
function withinLimits<Result>(convert: (item: unknown) => Result, item: unknown): Result {
  try {
    return convert(item);
  } catch (error) {
    if (!(error instanceof RangeError)) throw error;
    throw new NotPlainError(`an item is too deep or too large for JSON (${error.message})`, { cause: error });
  }
}

async function* recordsOf(
  items: Iterable<unknown> | AsyncIterable<unknown>,
  signal: AbortSignal,
): AsyncGenerator<Buffer> {
  let texts: string[] = [];
  let size = 0;
  for await (const item of items) {
    const text = withinLimits(JSON.stringify, item ?? null);
    texts.push(text);
    size += text.length;
    if (size < RECORD_SIZE) continue;
    signal.throwIfAborted();
    yield recordOf(`[${texts.join()}]`);
    texts = [];
    size = 0;
  }
  if (texts.length > 0) yield recordOf(`[${texts.join()}]`);
  yield END;
}
