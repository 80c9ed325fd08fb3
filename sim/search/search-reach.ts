import { CoverageSet } from './coverage.ts';
import type { Coverage } from './coverage.ts';
import { NOT_SET } from './parts.ts';
import type { StepOutcome, Stimulus } from './parts.ts';
import type { BoundName, SearchBounds, SearchSubject } from './search-subject.ts';

/** Records the coverage of the steps that one search thread has taken, and the bounds that it has hit. */
export class SearchReach {
  /** The search bounds, such as `crashes`, that were exhausted and so prevented at least one step. */
  readonly bounds = new Set<BoundName>();
  private readonly subject: SearchSubject;
  private readonly timers: SearchBounds['timers'];
  private readonly covered: CoverageSet;

  constructor(subject: SearchSubject, { timers }: SearchBounds) {
    this.subject = subject;
    this.timers = timers;
    this.covered = new CoverageSet(subject);
  }

  /** Records a step, once for all the states in which it is taken. */
  add({ kind, node, from }: Stimulus, outcome: StepOutcome): void {
    if (outcome.isCovered) return;
    outcome.isCovered = true;
    const { covered, timers } = this;
    const { local, sent } = outcome;
    if (kind === 'timer') covered.addTimer(node, from);
    for (const { payload } of sent) covered.addMessage(payload);
    // A state also represents its symmetric images.
    for (const { state } of local.images) covered.addState(state);
    if (typeof timers !== 'object') return;
    // Timers that the bounds do not name have a bound of 0, and no move that could hit it.
    for (const [at, name] of (this.subject.nodes[node]?.process.timers ?? []).entries())
      if (local.timers[at] !== NOT_SET && !Object.hasOwn(timers, name)) this.bounds.add(`timers.${name}`);
  }

  /** Returns the coverage since the last call, and resets it. */
  takeCoverage(): Coverage {
    const { coverage } = this.covered;
    this.covered.clear();
    return coverage;
  }
}
