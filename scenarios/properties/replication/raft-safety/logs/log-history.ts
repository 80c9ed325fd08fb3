import { dequal } from 'dequal';
import type { ClusterEntry } from '../../../cluster.ts';
import { describeEntry } from '../../../tracking/log-reading.ts';
import { IndexWindow } from './index-window.ts';
import type { SafetyContext } from '../safety-context.ts';

/** An entry that was seen in a node's log, with the term of the preceding entry. */
export interface ObservedEntry {
  readonly entry: ClusterEntry;
  readonly previousTerm: number;
  readonly node: number;
}

/**
 * Checks log-matching (Raft paper, figure 3): the entry at an index and term, and the term of its predecessor, are the
 * same on every disk at all times. By induction, logs that agree there agree on all earlier entries. Checks
 * terms-monotone-along-log: terms never decrease along a log, or exceed the disk's own. No fault exempts either.
 */
export class LogHistory {
  private readonly safety: SafetyContext;
  /** By log index: one entry for each term that a disk has had there. */
  private readonly window = new IndexWindow<ObservedEntry[]>(1);

  constructor(safety: SafetyContext) {
    this.safety = safety;
  }

  /** Checks and records an entry that has appeared on a disk. `term` is the disk's current term. */
  onEntry(node: number, index: number, entry: ClusterEntry, previousTerm: number, term: number): void {
    this.safety.exercised['terms-monotone-along-log'].add();
    if (entry.term < previousTerm || entry.term > term) {
      this.safety.violate('terms-monotone-along-log', node, {
        message: `Terms decrease along the log of ${this.safety.name(node)} at index ${index}.`,
        expected: `a term from ${previousTerm} (the entry before) to ${term} (its own)`,
        seen: describeEntry(entry, this.safety),
      });
    }
    const { window } = this;
    if (window.last < window.first && index > window.last) window.restart(index);
    while (window.last < index) window.push([]);
    const observed = this.at(index, entry.term);
    if (observed === undefined) window.at(index)?.push({ entry, previousTerm, node });
    else this.compare(index, { entry, previousTerm, node }, observed);
  }

  /** Returns the entry that some disk had at this index and term, or undefined if none did or it has been forgotten. */
  at(index: number, term: number): ObservedEntry | undefined {
    return this.window.at(index)?.find(({ entry }) => entry.term === term);
  }

  forgetBelow(index: number): void {
    this.window.forgetBelow(index);
  }

  private compare(
    index: number,
    { entry, previousTerm, node }: ObservedEntry,
    observed: ObservedEntry,
  ): void {
    this.safety.exercised['log-matching'].add();
    const same = dequal(entry, observed.entry);
    if (same && previousTerm === observed.previousTerm) return;
    const where = `(index ${index}, term ${entry.term})`;
    this.safety.violate('log-matching', node, {
      message: same
        ? `The logs of ${this.safety.name(node)} and ${this.safety.name(observed.node)} agree in ${where} and differ before it.`
        : `There are two different entries at ${where}: on ${this.safety.name(node)} and on ${this.safety.name(observed.node)}.`,
      expected: same
        ? `after an entry of term ${observed.previousTerm}`
        : describeEntry(observed.entry, this.safety),
      seen: same ? `after an entry of term ${previousTerm}` : describeEntry(entry, this.safety),
      others: [observed.node],
    });
  }
}
