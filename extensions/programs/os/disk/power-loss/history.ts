import { entriesOf } from '../journal.ts';
import type { DiskImage, SyncRecord } from '../journal.ts';
import type { Change, Volume } from '../volume.ts';

/** A change, with its position in the journal and its time in milliseconds since 1970. */
export interface PlacedChange<C extends Change = Change> {
  readonly position: number;
  readonly at: number;
  readonly change: C;
}

/** A change that a program has made, with the inodes that it has affected. */
export interface Step<C extends Change = Change> extends PlacedChange<C> {
  /** The inode that is changed, named, renamed or unlinked. */
  readonly node: number;
  /** The inode that a rename replaces, if any. */
  readonly replaced: number | undefined;
}

/** A change of a file's content. */
export type ContentChange = Extract<Change, { readonly kind: 'write' | 'truncate' }>;

/** What has happened to a disk since it was last durable as a whole. */
export interface History {
  readonly durable: Volume;
  /** The journal position before the first step. */
  readonly first: number;
  /** The last journal position. */
  readonly last: number;
  readonly steps: readonly Step[];
  /** The completed syncs, by the position at which they were called. */
  readonly syncs: ReadonlyMap<number, readonly SyncRecord[]>;
  /** The steps that change each file's content. */
  readonly contents: ReadonlyMap<number, readonly Step<ContentChange>[]>;
  readonly folders: ReadonlySet<number>;
}

/** Replays the journal of a disk image, to find the inodes behind the names in it. */
export function historyOf(image: DiskImage): History {
  const { durable } = image;
  const entries = entriesOf(image);
  const first = (entries[0]?.position ?? 1) - 1;
  const names = durable.copy({ hasData: false });
  const steps: Step[] = [];
  const syncs = new Map<number, SyncRecord[]>();
  const contents = new Map<number, Step<ContentChange>[]>();
  for (const { change, position, at } of entries) {
    if (change.kind === 'synced') {
      // A sync that overlapped the last write-back has nothing left to cover.
      if (change.upTo > first)
        append(syncs, steps.findLast((step) => step.position <= change.upTo)?.position ?? first, change);
      continue;
    }
    const node =
      'node' in change ? change.node : names.nodeAt(change.kind === 'rename' ? change.from : change);
    if (node === undefined) continue;
    const replaced = change.kind === 'rename' ? names.nodeAt(change.to) : undefined;
    const step = { position, at, node, replaced };
    steps.push({ ...step, change });
    if (isContentChange(change)) append(contents, node, { ...step, change });
    else names.apply(change, at);
  }
  const folders = new Set(
    [...names.nodes.values()].filter(({ kind }) => kind === 'folder').map(({ id }) => id),
  );
  return { durable, first, last: first + entries.length, steps, syncs, contents, folders };
}

/** Whether a change is one of a file's bytes or size, and not of names or attributes. */
export function isContentChange(change: Change): change is ContentChange {
  return change.kind === 'write' || change.kind === 'truncate';
}

/** The inodes whose metadata a step changes, apart from a file's size and modification time. */
export function inodesOf({ change, node, replaced }: Step): readonly number[] {
  if (change.kind === 'rename')
    return [node, change.from.folder, change.to.folder, ...(replaced === undefined ? [] : [replaced])];
  return 'folder' in change ? [node, change.folder] : [node];
}

/** The position up to which each inode has been synced. */
export function syncedPositions({ syncs }: History): ReadonlyMap<number, number> {
  const positions = new Map<number, number>();
  for (const [position, records] of syncs)
    for (const { node } of records) positions.set(node, Math.max(position, positions.get(node) ?? 0));
  return positions;
}

/** Returns the change that creates a step's inode without giving it a name, or none if the step creates no inode. */
export function creationOf(step: Step): readonly PlacedChange[] {
  const { change } = step;
  return change.kind === 'link' && change.creates !== undefined
    ? [{ ...step, change: { ...change, folder: NO_FOLDER } }]
    : [];
}

/** No inode has this number. */
const NO_FOLDER = 0;

function append<Item>(lists: Map<number, Item[]>, key: number, item: Item): void {
  const list = lists.get(key);
  if (list === undefined) lists.set(key, [item]);
  else list.push(item);
}
