import { copyFile, link, readdir, rename } from 'node:fs/promises';
import { join } from 'node:path';
import { keptName, makeDurableFolder, syncFolder, writeNewFile } from '../../storage/durable-folder.ts';
import { recordOf, textOf } from '../../storage/records.ts';
import { storedRecords } from '../../storage/stored-records.ts';
import { segmentName } from './journal.ts';
import { END, snapshotName } from './snapshot-file.ts';
import type { StateCopy } from './state-copy.ts';
import { MACHINE_FOLDER, newId } from './stored-state-ref.ts';
import type { StreamingMachineTypes } from './streaming-machine.ts';

/**
 * Yields the records with which a backup file stores a streaming machine's state as it was after `position`
 * command batches. They are, in order: the position of the latest usable snapshot, that snapshot's records
 * including its `END` marker, the command batches since then, and a final `END` marker.
 *
 * @throws {DamagedStateFile} if a file of the copy is damaged
 */
export async function* backupRecords<M extends StreamingMachineTypes>(
  copy: StateCopy<M>,
  position: number,
): AsyncGenerator<Buffer> {
  const snapshot = copy.snapshotFor(position);
  if (snapshot === undefined) throw newerState();
  yield recordOf(String(snapshot.position));
  yield* storedRecords(copy.pathOf(snapshot), 0, snapshot.bytes);
  for (let next = snapshot.position; next < position;) {
    const batches = await copy.journal.read(next);
    if (batches === null) throw newerState();
    yield recordOf(batches.text);
    next = batches.end;
  }
  yield END;
}

function newerState(): Error {
  return new Error('the member has just got a newer state: try again');
}

/**
 * Reads a backup file up to the end of the output of {@link backupRecords}.
 *
 * @throws {DamagedStateFile} if it is damaged or incomplete
 */
export async function verifyBackupRecords(path: string): Promise<void> {
  let ends = 0;
  for await (const record of storedRecords(path)) {
    if (record.equals(END)) ends += 1;
    if (ends === 2) return;
  }
}

/**
 * Writes the output of {@link backupRecords} into a member's data directory, as a state copy with this id.
 */
export async function restoreCopy(records: AsyncIterator<Buffer>, folder: string, id: string): Promise<void> {
  const next = async (): Promise<Buffer> => {
    const found = await records.next();
    if (found.done === true) throw new Error('the backup has changed while it was read');
    return found.value;
  };
  async function* untilEnd(...last: readonly Buffer[]): AsyncGenerator<Buffer> {
    for (let record = await next(); !record.equals(END); record = await next()) yield record;
    yield* last;
  }
  const copy = join(folder, MACHINE_FOLDER, id);
  await makeDurableFolder(copy);
  const position = Number(textOf(await next()));
  await writeNewFile(join(copy, snapshotName({ position, id: newId() })), untilEnd(END));
  await writeNewFile(join(copy, segmentName(position)), untilEnd());
}

/**
 * Preserves the files of a member's streaming machine in a second folder, named after the time `at`. Existing
 * content never changes, so hard links suffice.
 */
export async function preserveMachineFiles(folder: string, at: number): Promise<void> {
  const source = join(folder, MACHINE_FOLDER);
  for (const id of await unlessAbsent(readdir(source), [])) {
    const kept = join(keptName(source, at), id);
    await makeDurableFolder(kept);
    for (const name of await readdir(join(source, id))) {
      const paths = [join(source, id, name), join(kept, name)] as const;
      await link(...paths).catch(() => copyFile(...paths));
    }
    await syncFolder(kept);
  }
}

/**
 * Renames the streaming machine's folder when a member starts without a state file. Those files belong to a
 * state file that was moved away, so they are preserved but not used.
 */
export async function moveMachineAside(folder: string): Promise<void> {
  const source = join(folder, MACHINE_FOLDER);
  await unlessAbsent(rename(source, keptName(source, Date.now())), undefined);
}

function unlessAbsent<Value>(work: Promise<Value>, absent: Value): Promise<Value> {
  return work.catch((error: NodeJS.ErrnoException) => {
    if (error.code === 'ENOENT') return absent;
    throw error;
  });
}
