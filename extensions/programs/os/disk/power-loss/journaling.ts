import type { SyncRecord } from '../journal.ts';
import { BLOCK, SECTOR } from './file-content.ts';
import { inodesOf, isContentChange, syncedPositions } from './history.ts';
import type { History, Step } from './history.ts';
import type { Survival } from './survival.ts';

/*
 * ext4 and XFS write all metadata to one journal, in order. So a power loss keeps the metadata up to some position, and
 * a sync that commits one change commits all earlier ones. Data is overwritten in place, in any order.
 */

/** A file system with one journal for all metadata. */
export type JournalingFileSystem = 'ext4' | 'xfs';

/** A write changes a file's modification time only if the kernel's coarse clock has ticked, which takes up to 10 ms. */
const CLOCK_TICK_MS = 10;

/** The positions of the latest changes to an inode's metadata, by what has changed. */
interface InodeChanges {
  /** Its creation, its size or its blocks. */
  layout: number;
  /** Its names, its attributes, or a folder's entries. */
  links: number;
  /** Only its modification time. */
  time: number;
  size: number;
  /** The end of its last allocated block. */
  allocated: number;
  modified: number;
}

/** Returns the position up to which the syncs have certainly committed the journal. */
export function forcedCommit(fileSystem: JournalingFileSystem, history: History): number {
  const inodes = new Map<number, InodeChanges>();
  const changesOf = (node: number): InodeChanges => {
    const file = history.durable.file(node);
    const [size, modified] = [file?.size ?? 0, file?.modified ?? 0];
    const allocated = endOfBlock(Math.min(size, file?.data.length ?? 0));
    const changes = inodes.get(node) ?? { layout: 0, links: 0, time: 0, size, allocated, modified };
    inodes.set(node, changes);
    return changes;
  };
  const committedBy = ({ node, scope = 'all' }: SyncRecord, position: number): number => {
    // See `ext4_fsync_journal`, and `xfs_fsync_seq` and `xfs_dir_fsync`.
    if (fileSystem === 'ext4' && history.folders.has(node)) return position;
    const { layout, links, time } = changesOf(node);
    if (scope === 'all') return Math.max(layout, links, time);
    return fileSystem === 'ext4' ? layout : Math.max(layout, links);
  };
  let forced = history.first;
  for (const step of history.steps) {
    const { position } = step;
    for (const node of inodesOf(step)) record(changesOf(node), step, node === step.node);
    for (const sync of history.syncs.get(position) ?? [])
      forced = Math.max(forced, committedBy(sync, position));
  }
  return forced;
}

/** Returns what survives if the journal is committed up to a position, which is at least {@link forcedCommit}. */
export function journalSurvival(
  fileSystem: JournalingFileSystem,
  history: History,
  committed: number,
): Survival {
  const changes = history.steps.filter(
    ({ position, change }) => position <= committed && !isContentChange(change),
  );
  const syncs = syncedPositions(history);
  // ext4 allocates the blocks of a file that replaces another (`auto_da_alloc`), but does not wait for their data.
  const replacing = changes.filter(({ replaced }) => fileSystem === 'ext4' && replaced !== undefined);
  const allocations = new Map(replacing.map(({ node, position }) => [node, position]));
  return {
    changes,
    boundsOf(file) {
      const synced = syncs.get(file) ?? history.first;
      return {
        synced,
        committed: Math.max(committed, synced),
        sized: Math.max(synced, allocations.get(file) ?? 0),
        written: history.last,
        unit: SECTOR,
        growsAfterData: fileSystem === 'xfs',
      };
    },
  };
}

/** `isSubject` is false for a step's folders, and for the inode that it replaces. */
function record(inode: InodeChanges, { change, position, at }: Step, isSubject: boolean): void {
  if (change.kind === 'truncate') {
    const allocated = Math.min(inode.allocated, endOfBlock(change.size));
    Object.assign(inode, { layout: position, size: change.size, allocated, modified: at });
  } else if (change.kind === 'write') {
    const end = change.position + change.data.length;
    if (end > Math.min(inode.size, inode.allocated)) inode.layout = position;
    if (at - inode.modified >= CLOCK_TICK_MS) inode.time = position;
    inode.size = Math.max(inode.size, end);
    inode.allocated = Math.max(inode.allocated, endOfBlock(end));
    inode.modified = at;
  } else {
    inode.links = position;
    if (isSubject && change.kind === 'link' && change.creates !== undefined) inode.layout = position;
  }
}

function endOfBlock(offset: number): number {
  return Math.ceil(offset / BLOCK) * BLOCK;
}
