import { dequal } from 'dequal';
import type { ClusterEntry, ClusterSnapshot, MemberState, WholeConfiguration } from '../../../cluster.ts';
import { describeEntry, entryOf } from '../../../tracking/log-reading.ts';
import { IndexWindow } from '../logs/index-window.ts';
import type { LogHistory } from '../logs/log-history.ts';
import type { SafetyContext } from '../safety-context.ts';

/** A committed entry, with the term in which the monitor first saw it committed. */
interface CommittedEntry {
  readonly entry: ClusterEntry;
  readonly term: number;
}

/**
 * Checks state-machine-safety (Raft paper, figure 3): every member commits at each index the entry that was first
 * committed there. No fault exempts it. This class keeps that write-once log, from the snapshot on the prepared disks
 * on.
 *
 * Only this class writes its public fields. After `onCommit` or `commitFromHistory`, the caller (../commits.ts) passes
 * the entries by which `last` has grown to the other checkers.
 */
export class CommittedLog {
  private readonly safety: SafetyContext;
  private readonly history: LogHistory;
  private readonly window = new IndexWindow<CommittedEntry>(1);
  /** The highest committed index. */
  last = 0;
  /** The term of the entry at `last`. */
  lastTerm = 0;
  /** The highest term in which an entry was committed. */
  commitTerm = 0;
  /** The committed configurations, oldest first. The last one is in force. */
  private readonly configurations: WholeConfiguration[] = [];

  constructor(safety: SafetyContext, history: LogHistory) {
    this.safety = safety;
    this.history = history;
  }

  /**
   * Starts the log from the first non-empty snapshot of the run. Returns whether this snapshot was the one
   * used.
   */
  begin(snapshot: ClusterSnapshot): boolean {
    // A blank disk holds no history.
    if (this.configurations.length > 0 || snapshot.index === 0) return false;
    this.window.restart(snapshot.index + 1);
    this.last = snapshot.index;
    this.lastTerm = snapshot.term;
    this.configurations.push(snapshot.configuration);
    return true;
  }

  /** The lowest index that is still remembered. */
  get first(): number {
    return this.window.first;
  }

  /** Returns the entry committed at `index`, or undefined if there is none yet or it has been forgotten. */
  at(index: number): ClusterEntry | undefined {
    return this.window.at(index)?.entry;
  }

  /** Returns the term in which `index` was committed, or 0 if that is unknown. */
  committedIn(index: number): number {
    return this.window.at(index)?.term ?? 0;
  }

  /** The latest committed configuration. */
  get configuration(): WholeConfiguration | undefined {
    return this.configurations.at(-1);
  }

  /** Returns the configuration in force at `index`, or undefined if that is before the first. */
  configurationAt(index: number): WholeConfiguration | undefined {
    return this.configurations.findLast((each) => each.index <= index);
  }

  /** Records or compares the entries from `from + 1` to `to`, which a member has just committed. */
  onCommit(node: number, from: number, to: number, state: MemberState): void {
    const log = state.durable.log;
    // A step may commit entries and compact them at once.
    if (log.baseIndex > this.last && log.baseIndex <= to) {
      this.commitFromHistory(log.baseIndex, log.baseTerm, state.durable.term);
    }
    for (let index = from + 1; index <= to; index += 1) {
      const entry = entryOf(log, index);
      // Entries below the base came in a snapshot, which is checked as a whole. index-order reports indices
      // beyond the end.
      if (entry === undefined) continue;
      if (index > this.last) this.record(index, entry, state.durable.term);
      else this.compare(node, index, entry);
    }
  }

  /**
   * Records that the log up to the entry (`index`, `term`) was committed in `commitTerm`. The new entries are
   * read backwards from the history of all disks, where each entry names the term of its predecessor. If the
   * history lacks one of them, nothing is recorded.
   */
  commitFromHistory(index: number, term: number, commitTerm: number): void {
    const entries: ClusterEntry[] = [];
    let entryTerm = term;
    for (let at = index; at > this.last; at -= 1) {
      const observed = this.history.at(at, entryTerm);
      if (observed === undefined) return;
      entries.push(observed.entry);
      entryTerm = observed.previousTerm;
    }
    for (const entry of entries.reverse()) this.record(this.last + 1, entry, commitTerm);
  }

  forgetBelow(index: number): void {
    this.window.forgetBelow(index);
  }

  /** Appends an entry that was committed in `term`. After a gap, all earlier entries are forgotten. */
  private record(index: number, entry: ClusterEntry, term: number): void {
    if (index !== this.last + 1) this.window.restart(index);
    this.window.push({ entry, term });
    this.last = index;
    this.lastTerm = entry.term;
    if (term > this.commitTerm) this.commitTerm = term;
    if (entry.kind === 'configuration')
      this.configurations.push({ index, members: entry.members, removed: entry.removed });
  }

  private compare(node: number, index: number, entry: ClusterEntry): void {
    const committed = this.window.at(index);
    if (committed === undefined) return;
    this.safety.exercised['state-machine-safety'].add();
    if (dequal(entry, committed.entry)) return;
    this.safety.violate('state-machine-safety', node, {
      message: `${this.safety.name(node)} has committed a different entry at index ${index} than was committed there before.`,
      expected: describeEntry(committed.entry, this.safety),
      seen: describeEntry(entry, this.safety),
    });
  }
}
