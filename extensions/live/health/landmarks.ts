import { entryAt, termAt } from '../../../core/raft/index.ts';
import type { MachineTypes, RaftState, SnapshotRequest } from '../../../core/raft/index.ts';
import { entryMark } from '../admission/entry-mark.ts';

/** A committed entry. The last one of a term lacks its {@link entryMark}, because it may have been discarded. */
export type Landmark = readonly [index: number, term: number, mark?: number];

/** A leader's snapshot offer. */
export type MarkedOffer<M extends MachineTypes> = SnapshotRequest<M> & {
  readonly landmarks?: readonly Landmark[];
};

/** How many of the landmarks that all members have passed a node keeps. A term with a million entries has 22. */
const MAX_LANDMARKS = 1_000;

/**
 * The entries that a node remembers after it has discarded them: the first and the last of each term, and those 1, 2, 4,
 * 8 … places after the first. A majority that starts from older copies begins a term, so they show a follower that a
 * snapshot does not continue its own log. A node forgets none that an absent member may need for that.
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
  private readonly passedByAll: () => number;

  /** `passedByAll` returns an index up to which all other members have acknowledged the log. */
  constructor(passedByAll: () => number) {
    this.passedByAll = passedByAll;
  }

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
      if (index === this.termBegin && last !== undefined && last[0] < index - 1)
        this.add([index - 1, termAt(log, index - 1)]);
      this.add([index, entry.term, entryMark(entry)]);
    }
    this.read = Math.max(this.read, commit);
  }

  private add(landmark: Landmark): void {
    const [all, passed] = [[...this.all, landmark], this.passedByAll()];
    this.all = all.slice(Math.max(0, all.findLastIndex(([index]) => index <= passed) + 1 - MAX_LANDMARKS));
  }
}

/** Returns whether some landmarks cannot all be from the same log. */
export function contradict(landmarks: readonly Landmark[]): boolean {
  const sorted = landmarks.toSorted(([first], [second]) => first - second);
  return sorted.some(([index, term, mark], at) => {
    const [nextIndex, nextTerm, nextMark] = sorted[at + 1] ?? [Infinity, Infinity];
    if (index < nextIndex) return term > nextTerm;
    return term !== nextTerm || (mark !== undefined && nextMark !== undefined && mark !== nextMark);
  });
}
