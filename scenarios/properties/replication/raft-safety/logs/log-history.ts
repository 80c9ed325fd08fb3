// Properties: log-matching, terms-monotone-along-log.
import type { ClusterEntry } from '../../../cluster.ts';
import { describeEntry, sameEntry } from '../../../tracking/log-reading.ts';
import { IndexWindow } from './index-window.ts';
import type { SafetyContext } from '../safety-context.ts';

/** An entry that was seen in a node's log, with the term of the preceding entry. */
export interface ObservedEntry {
  readonly entry: ClusterEntry;
  readonly previousTerm: number;
  readonly node: number;
}

/**
 * Checks log matching (Raft paper, figure 3) over the whole run: the entry at a given index and term, and the
 * term of its predecessor, are the same on every disk at all times. By induction, two logs that agree at one
 * index and term then agree on all earlier entries, so no hash of the prefix is needed.
 */
export class LogHistory {
  private readonly safety: SafetyContext;
  private readonly first = new IndexWindow<ObservedEntry | undefined>(1);
  /**
   * By log index: the entries whose term differs from that of the first entry seen at this index. They are
   * rare, and are dropped when their index is forgotten.
   */
  private readonly others = new Map<number, ObservedEntry[]>();

  constructor(safety: SafetyContext) {
    this.safety = safety;
  }

  /** Checks and records an entry that has appeared on a disk. `term` is the disk's current term. */
  onEntry(node: number, index: number, entry: ClusterEntry, previousTerm: number, term: number): void {
    this.safety.exercised['terms-monotone-along-log'].add();
    if (entry.term < previousTerm || entry.term > term) {
      this.safety.violate(
        'terms-monotone-along-log',
        node,
        `Terms decrease along the log of ${this.safety.name(node)} at index ${index}.`,
        `a term from ${previousTerm} (the entry before) to ${term} (its own)`,
        describeEntry(entry, this.safety),
      );
    }
    const { first } = this;
    if (index > first.last) {
      if (first.last < first.first) first.restart(index);
      while (first.last < index - 1) first.push(undefined);
      first.push({ entry, previousTerm, node });
      return;
    }
    const observed = first.at(index);
    if (observed === undefined) return;
    if (observed.entry.term === entry.term) this.compare(node, index, entry, previousTerm, observed);
    else this.compareWithOthers(node, index, entry, previousTerm);
  }

  /**
   * Returns the entry that some disk had at this index and term, or undefined if none did or it has been
   * forgotten.
   */
  at(index: number, term: number): ObservedEntry | undefined {
    const observed = this.first.at(index);
    if (observed === undefined || observed.entry.term === term) return observed;
    return this.others.get(index)?.find((each) => each.entry.term === term);
  }

  forgetBelow(index: number): void {
    this.first.forgetBelow(index);
    if (this.others.size === 0) return;
    for (const other of this.others.keys()) if (other < this.first.first) this.others.delete(other);
  }

  private compareWithOthers(node: number, index: number, entry: ClusterEntry, previousTerm: number): void {
    const known = this.others.get(index);
    if (known === undefined) {
      this.others.set(index, [{ entry, previousTerm, node }]);
      return;
    }
    const observed = known.find((each) => each.entry.term === entry.term);
    if (observed === undefined) known.push({ entry, previousTerm, node });
    else this.compare(node, index, entry, previousTerm, observed);
  }

  private compare(
    node: number,
    index: number,
    entry: ClusterEntry,
    previousTerm: number,
    observed: ObservedEntry,
  ): void {
    this.safety.exercised['log-matching'].add();
    const same = sameEntry(entry, observed.entry);
    if (same && previousTerm === observed.previousTerm) return;
    const where = `(index ${index}, term ${entry.term})`;
    this.safety.violate(
      'log-matching',
      node,
      same
        ? `The logs of ${this.safety.name(node)} and ${this.safety.name(observed.node)} agree in ${where} and differ before it.`
        : `There are two different entries at ${where}: on ${this.safety.name(node)} and on ${this.safety.name(observed.node)}.`,
      same ? `after an entry of term ${observed.previousTerm}` : describeEntry(observed.entry, this.safety),
      same ? `after an entry of term ${previousTerm}` : describeEntry(entry, this.safety),
      observed.node,
    );
  }
}
