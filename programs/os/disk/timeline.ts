import type { Micros } from '../../../sim/index.ts';
import type { Change, Volume } from './volume.ts';

/** A change, and when it is made. */
export interface TimedChange {
  readonly change: Change;
  /** By the clock of the disk's machine, and as the time of day. */
  readonly at: Micros;
  readonly now: number;
  /** The node that makes it. */
  readonly by: string;
}

/**
 * Lets the synchronous calls of several programs interleave, though each program runs through its step at once and is then ahead
 * of the others by the time that its calls took. Another program that reads meanwhile sees the files as they are at its own time. One
 * that changes something waits until the first is through, since that has not seen the change. So both can read before either writes.
 */
export class Timeline {
  /** The time of the latest call. */
  private horizon: Micros = 0;
  /** The changes that a program may still have to wait for, the oldest first. */
  private ahead: (TimedChange & { readonly undo: () => void })[] = [];
  /** Those that are undone for the call that goes on. */
  private undone: readonly TimedChange[] = [];

  /** Who has made a change that the call which goes on does not see yet; null: nobody. */
  get unseen(): string | null {
    return this.undone[0]?.by ?? null;
  }

  /** How long a change has to wait that is to be made at this time. */
  waitAt(time: Micros): Micros {
    return Math.max(0, this.horizon - time);
  }

  /** Makes a call at a time. `present`: no program is at an earlier time than this. */
  callAt<R>(volume: Volume, time: Micros, present: Micros, call: () => R): R {
    this.horizon = Math.max(this.horizon, time);
    if ((this.ahead[0]?.at ?? Infinity) <= present) this.ahead = this.ahead.filter(({ at }) => at > present);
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
    for (const timed of undone) this.apply(volume, { ...timed, change: withSameNode(timed.change) });
  }

  private apply(volume: Volume, timed: TimedChange): void {
    this.ahead.push({ ...timed, undo: undoOf(volume, timed.change) });
    volume.apply(timed.change, timed.now);
  }
}

/** A node that was created stays while its name is undone, since a program may have it open. */
function withSameNode(change: Change): Change {
  if (change.kind !== 'link') return change;
  return { kind: 'link', folder: change.folder, name: change.name, node: change.node };
}

/** What takes back a change that is about to be made. */
function undoOf(volume: Volume, change: Change): () => void {
  if (change.kind === 'link' || change.kind === 'unlink' || change.kind === 'rename') {
    const undos = (change.kind === 'rename' ? [change.from, change.to] : [change]).map(({ folder, name }) => {
      const found = volume.nodes.get(folder);
      if (found?.kind !== 'folder') return undefined;
      const [node, { modified }] = [found.entries.get(name), found];
      return (): void => {
        if (node === undefined) found.entries.delete(name);
        else found.entries.set(name, node);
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
  const bytes = Buffer.from(node.data.subarray(from, to));
  return () => {
    bytes.copy(node.data, from);
    Object.assign(node, attributes, { size });
  };
}
