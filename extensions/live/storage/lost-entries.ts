import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import { termAt } from '../../../core/raft/index.ts';
import type { Durable, MachineTypes } from '../../../core/raft/index.ts';
import { StateFile } from './state-file.ts';

/*
 * The marker files that show that a node's state lacks what the node has acknowledged. Their names end in its
 * incarnation, so they do not concern the state of a recovery or of a new member.
 */

/** The part of a persistent state that the data directory itself reads. */
export interface MemberImage {
  readonly raft: Pick<Durable<MachineTypes>, 'incarnation' | 'term' | 'vote' | 'log'>;
}

/** Returns the name of the marker that says that a leader has found a loss. */
export function lostEntriesFile({ raft }: MemberImage): string {
  return `lost-entries-${raft.incarnation}`;
}

/**
 * Returns the marker that a node leaves if its state file was replaced while it ran. It says how far the node had come,
 * so that its next start can tell the right file from an older copy.
 */
export function lastSaveMarker(image: MemberImage): { readonly name: string; readonly text: string } {
  return { name: `last-save-${image.raft.incarnation}`, text: progressOf(image).join(' ') };
}

/** Returns whether a folder's state is known to lack entries or votes that were acknowledged. */
export async function hasLostEntries(folder: string, image: MemberImage): Promise<boolean> {
  if ((await StateFile.contentOf(join(folder, lostEntriesFile(image)))) !== null) return true;
  const marker = await StateFile.contentOf(join(folder, lastSaveMarker(image).name));
  if (marker === null) return false;
  const saved = marker.toString().split(' ').map(Number);
  const difference = progressOf(image)
    .map((each, at) => each - (saved[at] ?? Number.NaN))
    .find((each) => each !== 0);
  // A damaged marker gives NaN, which counts as a loss.
  return difference !== undefined && !(difference > 0);
}

/** Removes the marker of the last save, once the node has started with a state that is not older. */
export async function removeLastSaveMarker(folder: string, image: MemberImage): Promise<void> {
  await rm(join(folder, lastSaveMarker(image).name), { force: true });
}

/** Returns numbers that are compared in their order: the term, the last entry's term and index, and 1 after a vote. */
function progressOf({ raft: { term, vote, log } }: MemberImage): readonly number[] {
  const index = log.baseIndex + log.length;
  return [term, termAt(log, index), index, vote < 0 ? 0 : 1];
}
