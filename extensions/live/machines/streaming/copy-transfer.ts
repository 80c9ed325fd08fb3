import { open, readdir, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { PRIVATE_FILE, SYNC_BYTES, makeDurableFolder, syncFolder } from '../../storage/durable-folder.ts';
import { PART_BYTES } from '../machine-host.ts';
import type { Batch } from '../outcomes/batch.ts';
import { batchesIn } from './journal.ts';
import type { Batches } from './journal.ts';
import { snapshotName, parseSnapshotName } from './snapshot-file.ts';
import type { SnapshotFile } from './snapshot-file.ts';
import type { StateCopy } from './state-copy.ts';
import type { StreamingMachineTypes } from './streaming-machine.ts';

/** The time after which a postponed batch is tried again, in milliseconds. */
const RETRY_MS = 20;

/** A fetch request for part of another member's copy of a streaming machine's state. */
export type CopyRequest =
  /**
   * Requests the id and size of the latest snapshot file that was taken at or before `position`, which counts
   * applied command batches.
   */
  | { readonly what: 'snapshot'; readonly position: number }
  | { readonly what: 'part'; readonly position: number; readonly id: string; readonly offset: number }
  /** Requests the command batches that the other member applied after its first `position` batches. Release 0.5.0 requests and sends only their commands. */
  | { readonly what: 'batches'; readonly position: number; readonly withOutcomes?: true };

/** Sends a fetch request to one particular member. See `Fetch` for the results. */
export type FetchFromPeer = (request: CopyRequest) => Promise<unknown>;

/**
 * Returns the response to a fetch request, or null if this state copy does not have the requested data.
 *
 * @throws {DamagedStateFile} if that data is damaged
 */
export async function serveCopyRequest<M extends StreamingMachineTypes>(
  copy: StateCopy<M>,
  request: CopyRequest,
): Promise<SnapshotFile | string | Batches | null> {
  if (request.what === 'batches') {
    const found = await copy.journal.read(request.position);
    if (found === null || request.withOutcomes === true) return found;
    const batches = batchesIn(found.text) as readonly Batch[];
    return { ...found, text: JSON.stringify(batches.map(({ commands }) => commands)) };
  }
  const snapshot = copy.snapshotFor(request.position) ?? null;
  if (request.what === 'snapshot') return snapshot;
  if (snapshot?.id !== request.id) return null;
  const part = await copy.readPart(snapshot, request.offset, PART_BYTES);
  return part.length === 0 ? null : part.toString('base64');
}

/**
 * Asks another member for the id and size of its latest snapshot file at or before `position`, which counts
 * applied command batches. Resolves with null if it has none, and with undefined if it did not respond.
 */
export async function fetchSnapshotFile(
  fetchFromPeer: FetchFromPeer,
  position: number,
): Promise<SnapshotFile | null | undefined> {
  const file = (await fetchFromPeer({ what: 'snapshot', position })) as SnapshotFile | null | undefined;
  // The description is validated because its id becomes a folder name on this member.
  return file === undefined || (file !== null && parseSnapshotName(snapshotName(file)) !== null)
    ? file
    : null;
}

/**
 * Downloads the part of a snapshot that the folder lacks, and deletes all other files in the folder. Returns
 * whether the snapshot is complete and durable.
 */
export async function download(
  fetchFromPeer: FetchFromPeer,
  snapshot: SnapshotFile,
  folder: string,
  isOver: () => boolean,
): Promise<boolean> {
  const { position, id, bytes } = snapshot;
  const name = snapshotName(snapshot);
  await makeDurableFolder(folder);
  for (const other of await readdir(folder)) if (other !== name) await rm(join(folder, other));
  const file = await open(join(folder, name), 'a', PRIVATE_FILE);
  try {
    let { size: offset } = await file.stat();
    let synced = offset;
    while (offset < bytes) {
      const text = isOver() ? null : await fetchFromPeer({ what: 'part', position, id, offset });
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

/**
 * Fetches command batches from another member and applies them to a local copy of the state, which never
 * advances beyond `target` applied batches. Returns false if the other member lacks the batches. It waits at a batch for
 * which `apply` returns false.
 */
export async function fetchCommands<M extends StreamingMachineTypes>(
  fetchFromPeer: FetchFromPeer,
  copy: StateCopy<M>,
  target: number,
  apply: (batch: Batch) => boolean,
  isOver: () => boolean,
): Promise<boolean> {
  const found = (await fetchFromPeer({ what: 'batches', position: copy.position, withOutcomes: true })) as
    | Batches
    | null
    | undefined;
  if (found === null) return false;
  if (found === undefined || isOver()) return true;
  const batches = batchesIn(found.text).map((batch) =>
    Array.isArray(batch) ? { commands: batch, failed: null, version: 0 } : (batch as Batch),
  );
  // Raft may apply some of the fetched batches in the meantime.
  while (copy.position < Math.min(target, found.end) && !isOver())
    if (!apply(batches[copy.position - found.first] as Batch)) await pause(RETRY_MS);
  await copy.journal.written();
  return true;
}
