import type { Micros } from '../../../../sim/index.ts';
import { store } from './volume.ts';
import type { Change, Volume } from './volume.ts';

/** A change to a volume, with its time and author. */
export interface TimedChange {
  readonly change: Change;
  /** The time of the change on the disk's machine. `now` is the same moment as Unix time in milliseconds. */
  readonly at: Micros;
  readonly now: number;
  /** The name of the node that makes the change. */
  readonly by: string;
}

/**
 * Interleaves the synchronous file calls of several programs on one disk.
 *
 * Each program runs its whole step at once, and is then ahead of the others by the duration of its calls.
 * Another program that reads in the meantime sees the files as of its own time. One that writes must wait
 * until the first has finished, because the first has not seen that change. Both can thus read before either
 * writes.
 */
export class Timeline {
  /** The latest virtual time at which any program has made a call on this disk. */
  private horizon: Micros = 0;
  /**
   * The changes that have been applied to the volume, but whose time some program has not reached yet, oldest
   * first. Each can be undone while such a program reads.
   */
  private ahead: (TimedChange & { readonly undo: () => void })[] = [];
  /** The changes temporarily undone for the current call. */
  private undone: readonly TimedChange[] = [];

  /**
   * The name of the node whose change is hidden from the file call in progress, because it happens later in
   * virtual time. It is null if no change is hidden.
   */
  get unseen(): string | null {
    return this.undone[0]?.by ?? null;
  }

  /**
   * Returns how long a program that wants to change the disk at `time` must wait for other programs' calls to
   * finish, in microseconds.
   */
  waitAt(time: Micros): Micros {
    return Math.max(0, this.horizon - time);
  }

  /**
   * Runs a call on the volume's state as of `time`. `present` is a time that all programs have reached, so
   * earlier changes never need to be undone.
   */
  callAt<R>(volume: Volume, time: Micros, present: Micros, call: () => R): R {
    this.horizon = Math.max(this.horizon, time);
    if ((this.ahead[0]?.at ?? Infinity) <= present) this.ahead = this.ahead.filter(({ at }) => at > present);
    // Undo the changes that lie in this call's future, and redo them when the call is over.
    const later = this.ahead.splice(this.ahead.findLastIndex(({ at }) => at <= time) + 1);
    for (const { undo } of later.toReversed()) undo();
    if (later.length === 0) return call();
    this.undone = later;
    try {
      return call();
    } finally {
      this.redo(volume);
    }
  }

  change(volume: Volume, timed: TimedChange): void {
    this.redo(volume);
    this.apply(volume, { ...timed, at: Math.max(timed.at, this.ahead.at(-1)?.at ?? 0) });
  }

  private redo(volume: Volume): void {
    const { undone } = this;
    this.undone = [];
    for (const timed of undone) this.apply(volume, { ...timed, change: withSameInode(timed.change) });
  }

  private apply(volume: Volume, timed: TimedChange): void {
    this.ahead.push({ ...timed, undo: undoOf(volume, timed.change) });
    volume.apply(timed.change, timed.now);
  }
}

/**
 * Returns the form of a change in which it is reapplied after a temporary undo. A link no longer creates its
 * inode, which has survived the undo because a program may have it open.
 */
function withSameInode(change: Change): Change {
  if (change.kind !== 'link') return change;
  return { kind: 'link', folder: change.folder, name: change.name, node: change.node };
}

/** Returns a function that undoes a change that is about to be applied. */
function undoOf(volume: Volume, change: Change): () => void {
  if (change.kind === 'link' || change.kind === 'unlink' || change.kind === 'rename') {
    const undos = (change.kind === 'rename' ? [change.from, change.to] : [change]).map(({ folder, name }) => {
      const found = volume.nodes.get(folder);
      if (found?.kind !== 'folder') return undefined;
      const [node, { modified }] = [found.entries.get(name), found];
      return (): void => {
        volume.setEntry(found, name, node);
        found.modified = modified;
      };
    });
    return () => undos.forEach((undo) => undo?.());
  }
  const node = volume.nodes.get(change.node);
  if (node === undefined) return () => undefined;
  const { mode, accessed, modified, changed } = node;
  const attributes = { mode, accessed, modified, changed };
  if (change.kind === 'attributes' || node.kind !== 'file') return () => void Object.assign(node, attributes);
  const { size } = node;
  const from = Math.min(size, change.kind === 'write' ? change.position : change.size);
  const to = change.kind === 'write' ? Math.min(size, change.position + change.data.length) : size;
  store(node, to);
  const bytes = Buffer.from(node.data.subarray(from, to));
  return () => {
    bytes.copy(node.data, from);
    Object.assign(node, attributes, { size });
  };
}
