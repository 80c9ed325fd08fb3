import { entriesOf } from '../journal.ts';
import type { DiskImage } from '../journal.ts';
import { bytesAt } from '../volume.ts';
import type { FileInode, FolderInode, Volume } from '../volume.ts';
import type { FileSystem } from './disk-models.ts';

/** A trace note: the files whose changes were lost in a power loss. */
export interface LostNote {
  readonly kind: 'lost';
  /** The paths of the first few affected files. */
  readonly files: readonly string[];
  /** The number of affected files beyond those that are listed. */
  readonly more: number;
  /** The real file systems on which this loss can occur. It is absent in a run that names no disk model. */
  readonly fileSystems?: readonly FileSystem[];
}

/** Max files named in a note. */
const MAX_NAMED_FILES = 3;

const NAMES: Readonly<Record<FileSystem, string>> = { ext4: 'ext4', xfs: 'XFS', btrfs: 'btrfs' };

/** Describes a loss as a verb phrase, which follows the node's name in a report. */
export function formatLoss({ files, more, fileSystems }: LostNote): string {
  const loss = `loses unsynced changes to ${[...files, ...(more === 0 ? [] : [`${more} more`])].join(', ')}`;
  if (fileSystems === undefined) return loss;
  const names = fileSystems.map((each) => NAMES[each]);
  return names.length === 0
    ? `${loss} (only POSIX allows this)`
    : `${loss} (possible on ${names.join(', ')})`;
}

/** The note for the files that differ after a power loss; null if none does. */
export function lostNote(before: DiskImage, after: Volume): LostNote | null {
  const files = lostFiles(before, after);
  const more = Math.max(0, files.length - MAX_NAMED_FILES);
  return files.length === 0 ? null : { kind: 'lost', files: files.slice(0, MAX_NAMED_FILES), more };
}

/**
 * Returns the sorted paths of the files and empty folders that differ from their state before a power loss.
 */
function lostFiles(before: DiskImage, after: Volume): readonly string[] {
  const entries = entriesOf(before);
  if (entries.length === 0) return [];
  const whole = before.durable.copy();
  for (const { change, at } of entries) if (change.kind !== 'synced') whole.apply(change, at);
  const [was, is] = [leavesOf(whole), leavesOf(after)];
  return [...new Set([...was.keys(), ...is.keys()])]
    .filter((path) => !isSame(was.get(path), is.get(path)))
    .sort();
}

/**
 * The end of one path in a directory tree: a file's inode, or a string that is either a symlink's target or a
 * marker for an empty folder.
 */
type Leaf = FileInode | string;

function leavesOf(volume: Volume): ReadonlyMap<string, Leaf> {
  const leaves = new Map<string, Leaf>();
  const visit = (folder: FolderInode, path: string): void => {
    if (folder.entries.size === 0) leaves.set(path || '/', 'folder');
    for (const [name, id] of folder.entries) {
      const inode = volume.nodes.get(id);
      if (inode?.kind === 'folder') visit(inode, `${path}/${name}`);
      else if (inode !== undefined)
        leaves.set(`${path}/${name}`, inode.kind === 'link' ? inode.target : inode);
    }
  };
  visit(volume.root, '');
  return leaves;
}

function isSame(one: Leaf | undefined, other: Leaf | undefined): boolean {
  if (typeof one !== 'object' || typeof other !== 'object') return one === other;
  // Beyond the longer buffer, both have a hole.
  const end = Math.max(one.data.length, other.data.length);
  return one.size === other.size && bytesAt(one, 0, end).equals(bytesAt(other, 0, end));
}
