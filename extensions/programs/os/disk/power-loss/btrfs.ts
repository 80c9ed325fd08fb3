import type { DirectoryEntry, Volume } from '../volume.ts';
import { BLOCK } from './file-content.ts';
import { creationOf, inodesOf, isContentChange, syncedPositions } from './history.ts';
import type { History, PlacedChange, Step } from './history.ts';
import type { Survival } from './survival.ts';

/*
 * btrfs commits the whole file system as one transaction, and never overwrites data in place. A sync does not commit. It
 * copies its inode to a log, with whatever the inode's names depend on, and writes that log. So it can keep a later
 * change and lose an earlier one. The functions named below are in Linux's `fs/btrfs/tree-log.c`.
 */

/**
 * Returns what survives if the last commit that no sync has forced was at a position. The repeated sync of an unchanged
 * inode may or may not write the log, which `rewritesLog` decides.
 */
export function btrfsSurvival(history: History, committedAt: number, rewritesLog: boolean): Survival {
  const live = new Namespace(history.durable);
  let transaction: Transaction | null = null;
  for (const step of history.steps) {
    const { position } = step;
    if (position > committedAt) transaction ??= new Transaction(live, history, committedAt);
    live.apply(step);
    if (transaction === null) continue;
    transaction.follow(step);
    for (const { node } of history.syncs.get(position) ?? []) {
      if (transaction.sync(node, rewritesLog) === 'needs a commit')
        transaction = new Transaction(live, history, position);
    }
  }
  return (transaction ?? new Transaction(live, history, committedAt)).survival();
}

/** The names of a volume's inodes. */
class Namespace {
  readonly volume: Volume;
  private readonly names = new Map<number, readonly DirectoryEntry[]>();

  constructor(volume: Volume) {
    this.volume = volume.copy({ hasData: false });
    for (const node of this.volume.nodes.values())
      for (const [name, id] of node.kind === 'folder' ? node.entries : [])
        this.add(id, { folder: node.id, name });
  }

  namesOf(node: number): readonly DirectoryEntry[] {
    return this.names.get(node) ?? [];
  }

  exists(node: number): boolean {
    return node === this.volume.root.id || this.namesOf(node).length > 0;
  }

  apply({ change, at, node, replaced }: Step): void {
    if (isContentChange(change)) return;
    this.volume.apply(change, at);
    if (change.kind === 'link') this.add(node, change);
    if (change.kind === 'unlink') this.remove(node, change);
    if (change.kind !== 'rename') return;
    if (replaced !== undefined) this.remove(replaced, change.to);
    this.remove(node, change.from);
    this.add(node, change.to);
  }

  private add(node: number, { folder, name }: DirectoryEntry): void {
    this.names.set(node, [...this.namesOf(node), { folder, name }]);
  }

  private remove(node: number, entry: DirectoryEntry): void {
    this.names.set(node, without(this.namesOf(node), entry));
  }
}

/** An item of the log. A later one about the same inode replaces an earlier one. */
type LogItem =
  | {
      readonly kind: 'inode';
      readonly node: number;
      readonly names: readonly DirectoryEntry[];
      readonly position: number;
    }
  | { readonly kind: 'whole'; readonly node: number; readonly position: number }
  /** A name of an inode in the log has been removed. */
  | { readonly kind: 'unlinked'; readonly node: number; readonly entry: DirectoryEntry }
  /** An entry of the last commit no longer exists. */
  | { readonly kind: 'removed'; readonly entry: DirectoryEntry };

/** The changes since one commit, and the log of those that have been synced. */
class Transaction {
  private readonly live: Namespace;
  private readonly history: History;
  private readonly committed: Namespace;
  private readonly committedAt: number;
  private position: number;
  private readonly log: LogItem[] = [];
  /** The number of items in `log` that are on the device. */
  private written = 0;
  /** The inodes that are in the log. */
  private readonly logged = new Set<number>();
  /** The inodes that have changed since the commit, and those among them that have changed since their last sync. */
  private readonly changed = new Set<number>();
  private readonly unsynced = new Set<number>();
  /** The inodes whose names have changed since they were last logged. */
  private readonly renamed = new Set<number>();
  /** The inodes whose former folders must be logged with them (`last_unlink_trans`). For a folder, only a commit is safe. */
  private readonly unlinked = new Set<number>();
  private needsCommit = false;

  constructor(live: Namespace, history: History, position: number) {
    this.live = live;
    this.history = history;
    this.committed = new Namespace(live.volume);
    this.committedAt = this.position = position;
  }

  /** Follows a step that has been applied to the live names. See `btrfs_record_unlink_dir` and `btrfs_log_new_name`. */
  follow(step: Step): void {
    const { change, node, replaced } = step;
    this.position = step.position;
    for (const each of inodesOf(step)) for (const set of [this.changed, this.unsynced]) set.add(each);
    if (change.kind === 'unlink') this.unlink(node, change);
    if (change.kind === 'link' && change.creates === undefined) {
      for (const set of [this.unlinked, this.renamed]) set.add(node);
      if (this.logged.has(node)) this.logWithParents(node, 'names');
    }
    if (change.kind !== 'rename') return;
    const { from, to } = change;
    if (replaced !== undefined) this.unlink(replaced, to);
    const isMoved = from.folder !== to.folder;
    this.renamed.add(node);
    if (isMoved || !this.history.folders.has(node)) this.unlinked.add(node);
    if (this.logged.has(from.folder) && this.committed.volume.nodeAt(from) === node)
      this.log.push({ kind: 'removed', entry: from });
    if (this.logged.has(node) || this.logged.has(from.folder)) this.logWithParents(node, 'names');
    else if (isMoved) this.unlinked.add(from.folder);
  }

  /** A sync of an inode that has not changed since the commit does not even write the log. */
  sync(node: number, rewritesLog: boolean): 'done' | 'needs a commit' {
    if (!this.changed.has(node) || !this.live.exists(node)) return 'done';
    if (this.unsynced.delete(node)) this.logWithParents(node, 'all');
    else if (!rewritesLog) return 'done';
    if (this.needsCommit) return 'needs a commit';
    this.written = this.log.length;
    return 'done';
  }

  /** Replays the written part of the log on the commit. */
  survival(): Survival {
    const { history, committedAt } = this;
    const inodes = new Map<number, LogItem & { readonly kind: 'inode' }>();
    const wholes = new Map<number, number>();
    const removed: DirectoryEntry[] = [];
    for (const item of this.log.slice(0, this.written)) {
      if (item.kind === 'inode') inodes.set(item.node, item);
      if (item.kind === 'whole') wholes.set(item.node, item.position);
      if (item.kind === 'removed') removed.push(item.entry);
      const inode = item.kind === 'unlinked' ? inodes.get(item.node) : undefined;
      if (item.kind === 'unlinked' && inode !== undefined)
        inodes.set(item.node, { ...inode, names: without(inode.names, item.entry) });
    }
    const inOrder = history.steps.flatMap((step): readonly PlacedChange[] => {
      if (isContentChange(step.change)) return [];
      if (step.position <= committedAt) return [step];
      if (step.change.kind !== 'attributes') return inodes.has(step.node) ? creationOf(step) : [];
      // An inode that exists takes its attributes from the log only if it was logged as a whole.
      const loggedAt = this.committed.exists(step.node)
        ? wholes.get(step.node)
        : inodes.get(step.node)?.position;
      return step.position <= (loggedAt ?? 0) ? [step] : [];
    });
    const named = [...inodes.values()]
      .filter(({ names }) => names.length > 0)
      .sort((a, b) => a.position - b.position);
    const place = { position: history.last, at: history.steps.at(-1)?.at ?? 0 };
    // A file keeps its former names in the folders for which the log has none of its names.
    const former = named.flatMap(({ node, names }) =>
      this.committed
        .namesOf(node)
        .filter((entry) => history.folders.has(node) || names.some(({ folder }) => folder === entry.folder)),
    );
    const unlinks = [...removed, ...former].map((entry): PlacedChange => ({
      ...place,
      change: { kind: 'unlink', ...entry },
    }));
    const links = named.flatMap(({ node, names }) =>
      names.map((entry): PlacedChange => ({ ...place, change: { kind: 'link', ...entry, node } })),
    );
    const syncs = syncedPositions(history);
    return {
      changes: [...inOrder, ...unlinks, ...links],
      boundsOf(file) {
        // A sync that does not log its file still flushes the data from before the commit.
        const synced = wholes.get(file) ?? Math.min(committedAt, syncs.get(file) ?? history.first);
        const committed = Math.max(committedAt, synced);
        const cutAt = Math.max(committed, inodes.get(file)?.position ?? 0);
        return {
          synced,
          committed,
          sized: synced,
          written: committed,
          cutAt,
          unit: BLOCK,
          growsAfterData: true,
        };
      },
    };
  }

  private unlink(node: number, entry: DirectoryEntry): void {
    const isFolder = this.history.folders.has(node);
    if (isFolder && this.unlinked.has(node)) this.unlinked.add(entry.folder);
    if (!isFolder) this.unlinked.add(node);
    if (this.logged.has(node)) this.log.push({ kind: 'unlinked', node, entry });
  }

  /** See `btrfs_log_inode_parent`. */
  private logWithParents(node: number, part: 'names' | 'all'): void {
    this.logInode(node, part);
    const formerFolders = this.unlinked.has(node) ? this.committed.namesOf(node) : [];
    for (const { folder } of formerFolders) {
      if (!this.live.exists(folder)) this.needsCommit = true;
      else if (this.needsLogging(folder)) this.logInode(folder, 'all');
    }
    for (const { folder } of this.live.namesOf(node)) this.logNewAncestors(folder);
  }

  private logNewAncestors(folder: number): void {
    if (!this.committed.exists(folder) && this.needsLogging(folder)) this.logInode(folder, 'names');
    for (const entry of this.live.namesOf(folder)) this.logNewAncestors(entry.folder);
  }

  /** See `need_log_inode`. */
  private needsLogging(node: number): boolean {
    if (this.history.folders.has(node) && !this.changed.has(node)) return false;
    return !this.logged.has(node) || this.renamed.has(node);
  }

  /** See `btrfs_log_inode`. */
  private logInode(node: number, part: 'names' | 'all'): void {
    const { position } = this;
    const names = this.live.namesOf(node);
    this.logged.add(node);
    this.renamed.delete(node);
    this.log.push({ kind: 'inode', node, names, position });
    for (const entry of names) this.logFormerOwner(entry, node);
    if (part === 'names') return;
    this.log.push({ kind: 'whole', node, position });
    if (this.history.folders.has(node)) this.logEntries(node);
  }

  /** Logs the inode that had a name at the commit, which the replay would otherwise lose. See `log_conflicting_inodes`. */
  private logFormerOwner(entry: DirectoryEntry, node: number): void {
    const former = this.committed.volume.nodeAt(entry);
    if (former === undefined || former === node) return;
    const isFolder = this.history.folders.has(former);
    if (!this.live.exists(former)) {
      if (isFolder && !this.logged.has(entry.folder)) this.logInode(entry.folder, 'all');
    } else if (this.needsLogging(former)) {
      this.needsCommit ||= isFolder && this.unlinked.has(former);
      this.logInode(former, 'names');
    }
  }

  /** See `log_directory_changes` and `log_new_dir_dentries`. */
  private logEntries(folder: number): void {
    this.needsCommit ||= this.unlinked.has(folder);
    const [before, now] = [this.committed, this.live].map(({ volume }) => volume.folder(folder)?.entries);
    for (const [name, node] of before ?? [])
      if (now?.get(name) !== node) this.log.push({ kind: 'removed', entry: { folder, name } });
    for (const [name, node] of now ?? []) {
      if (before?.get(name) !== node && this.needsLogging(node))
        this.logInode(node, this.history.folders.has(node) ? 'all' : 'names');
    }
  }
}

function without(
  names: readonly DirectoryEntry[],
  { folder, name }: DirectoryEntry,
): readonly DirectoryEntry[] {
  return names.filter((each) => each.folder !== folder || each.name !== name);
}
