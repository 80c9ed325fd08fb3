import { entryAt } from '../../../core/raft/index.ts';
import type { MachineTypes, RaftState, SnapshotRequest } from '../../../core/raft/index.ts';
import { entryMark } from '../admission/entry-mark.ts';

/** A committed entry, with its {@link entryMark}. */
export type Landmark = readonly [index: number, term: number, mark: number];

/** A leader's snapshot offer. Release 0.4.0 omits and ignores the landmarks. */
export type MarkedOffer<M extends MachineTypes> = SnapshotRequest<M> & {
  readonly landmarks?: readonly Landmark[];
};

/** The number of landmarks that a node keeps. A term with a million entries has 21. */
const MAX_LANDMARKS = 1_000;

/**
 * The entries that a node remembers after it has discarded them: the first of each term, and those 1, 2, 4, 8 … places
 * after it. A majority that starts from older copies begins a term, so they show a follower that a snapshot does not
 * continue its own log.
 */
export class Landmarks {
  /** In the order of the log. The array is replaced when it changes. */
  all: readonly Landmark[] = [];
  /** The index up to which the log has been read. */
  private read = 0;
  /** The index of the first landmark in the last term. */
  private termBegin = 0;
  /** The landmarks of the last offer that was meant for this node. */
  private offered: readonly Landmark[] | undefined;

  reset(all: readonly Landmark[]): void {
    const [index, term] = all.at(-1) ?? [0, 0];
    this.all = all;
    this.read = index;
    this.termBegin = all.find((each) => each[1] === term)?.[0] ?? 0;
  }

  /** Keeps the landmarks of a leader's offer, for the case that Raft installs its snapshot. */
  onOffer({ to, term, landmarks }: MarkedOffer<MachineTypes>, { durable }: RaftState<MachineTypes>): void {
    if (to === durable.incarnation && term >= durable.term) this.offered = landmarks;
  }

  /** Call it with each durable state. */
  observe({ commit, durable: { log } }: RaftState<MachineTypes>): void {
    if (this.read < log.baseIndex && this.offered !== undefined) {
      this.reset(this.offered.filter(([index]) => index <= log.baseIndex));
      this.offered = undefined;
    }
    for (let index = Math.max(this.read, log.baseIndex) + 1; index <= commit; index += 1) {
      const entry = entryAt(log, index);
      const last = this.all.at(-1);
      if (entry.term !== last?.[1]) this.termBegin = index;
      else if (index - last[0] < last[0] - this.termBegin) continue;
      this.all = [...this.all.slice(1 - MAX_LANDMARKS), [index, entry.term, entryMark(entry)]];
    }
    this.read = Math.max(this.read, commit);
  }
}

/** Returns whether two landmarks cannot be from the same log. */
export function contradict([index, term, mark]: Landmark, other: Landmark): boolean {
  if (index === other[0]) return term !== other[1] || mark !== other[2];
  return (index - other[0]) * (term - other[1]) < 0;
}
