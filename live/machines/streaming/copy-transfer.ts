import { open, readdir, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { SYNC_BYTES, makeDurableFolder, readRange, syncFolder } from '../../storage/durable-folder.ts';
import { PART_BYTES } from '../machine-host.ts';
import { batchesIn } from './journal.ts';
import type { Batches } from './journal.ts';
import { snapshotName, snapshotNamed } from './snapshot-file.ts';
import type { SnapshotFile } from './snapshot-file.ts';
import type { StateCopy } from './state-copy.ts';
import type { StreamingMachineTypes } from './streaming-machine.ts';

/** What one member asks of another's copy of the state. */
export type CopyQuestion =
  /** Which snapshot leads to a position. */
  | { readonly what: 'snapshot'; readonly position: number }
  | { readonly what: 'part'; readonly position: number; readonly id: string; readonly offset: number }
  /** The batches that follow a position. */
  | { readonly what: 'batches'; readonly position: number };

/** Asks that member: see `Fetch`. */
export type Ask = (question: CopyQuestion) => Promise<unknown>;

/** The answer of a copy; null if it does not have that. */
export async function answerOf<M extends StreamingMachineTypes>(
  copy: StateCopy<M>,
  question: CopyQuestion,
): Promise<SnapshotFile | string | Batches | null> {
  if (question.what === 'batches') return copy.journal.read(question.position);
  const snapshot = copy.snapshotFor(question.position) ?? null;
  if (question.what === 'snapshot') return snapshot;
  if (snapshot?.id !== question.id) return null;
  const part = await readRange(join(copy.folder, snapshotName(snapshot)), question.offset, PART_BYTES);
  return part.length === 0 ? null : part.toString('base64');
}

/** The snapshot that the other member has for a position; else as `Fetch`. */
export async function fetchSnapshotFile(
  ask: Ask,
  position: number,
): Promise<SnapshotFile | null | undefined> {
  const file = (await ask({ what: 'snapshot', position })) as SnapshotFile | null | undefined;
  // Its id names a folder here.
  return file === undefined || (file !== null && snapshotNamed(snapshotName(file)) !== null) ? file : null;
}

/** Fetches what the folder lacks of a snapshot, and deletes all else in it. Returns whether the snapshot is complete and durable. */
export async function download(
  ask: Ask,
  snapshot: SnapshotFile,
  folder: string,
  isOver: () => boolean,
): Promise<boolean> {
  const { position, id, bytes } = snapshot;
  const name = snapshotName(snapshot);
  await makeDurableFolder(folder);
  for (const other of await readdir(folder)) if (other !== name) await rm(join(folder, other));
  const file = await open(join(folder, name), 'a', 0o600);
  try {
    let { size: offset } = await file.stat();
    let synced = offset;
    while (offset < bytes) {
      const text = isOver() ? null : await ask({ what: 'part', position, id, offset });
      if (typeof text !== 'string') return false;
      const part = Buffer.from(text, 'base64');
      await file.appendFile(part);
      offset += part.length;
      if (offset - synced < SYNC_BYTES) continue;
      await file.datasync();
      synced = offset;
    }
    await file.sync();
  } finally {
    await file.close();
  }
  await syncFolder(folder);
  return true;
}

/** Brings a copy nearer to the position `target`, and never beyond. Returns false if the other member lacks the commands. */
export async function fetchCommands<M extends StreamingMachineTypes>(
  ask: Ask,
  copy: StateCopy<M>,
  target: number,
  isOver: () => boolean,
): Promise<boolean> {
  const found = (await ask({ what: 'batches', position: copy.position })) as Batches | null | undefined;
  if (found === null) return false;
  if (found === undefined || isOver()) return true;
  // Raft may have applied some of them meanwhile.
  for (const batch of batchesIn(found.text).slice(copy.position - found.first, target - found.first))
    copy.catchUp(batch as M['Command'][]);
  await copy.journal.written();
  return true;
}
