import type { SequentialModel } from '../spec/sequential-model.ts';
import type { StepBudget } from './step-budget.ts';
import { OPEN } from './timeline.ts';
import type { Timeline } from './timeline.ts';

/** The number of upcoming operation results in the history that the lookahead examines. */
const HORIZON = 128;

/**
 * Prunes the linearizability search by detecting an operation that can never take effect: it needs a state
 * that is reachable neither from the current state nor from any later write. If results are informative, as
 * when every value is written once, this detects a wrong choice long before the search reaches the conflict.
 */
export class Lookahead<State, Input, Output> {
  /** The most advanced position at which `isHopeless` was true, and the return of the operation that made it so. */
  obstacle = { frontier: -1, returnsAt: -1 };
  private readonly model: SequentialModel<State, Input, Output>;
  private readonly timeline: Timeline<State, Input, Output>;
  /** Caches, for each operation, the last operation that writes a state from which it can take effect. */
  private readonly enablingWrites = new Map<number, EnablingWriteScan>();

  constructor(model: SequentialModel<State, Input, Output>, timeline: Timeline<State, Input, Output>) {
    this.model = model;
    this.timeline = timeline;
  }

  /**
   * Whether one of the `required` or upcoming operations can never take effect. `optional` lists the pending
   * operations that may still take effect.
   */
  isHopeless(
    frontier: number,
    state: State,
    required: readonly number[],
    optional: readonly number[],
    budget: StepBudget,
  ): boolean {
    const pending = [...required, ...optional];
    const isImpossible = (index: number): boolean => {
      const { input, output, overwrites, returnsAt } = this.timeline.spanAt(index);
      if (output === undefined || overwrites) return false;
      budget.left -= 1;
      if (this.model.leadsTo?.(state, input, output) ?? true) return false;
      if (this.hasLaterEnablingWrite(index, frontier)) return false;
      if (pending.some((source) => this.canEnable(source, index))) return false;
      if (frontier >= this.obstacle.frontier) this.obstacle = { frontier, returnsAt };
      return true;
    };
    for (const index of required) if (isImpossible(index)) return true;
    const end = this.timeline.firstSpan(frontier + HORIZON);
    for (let index = this.timeline.firstSpan(frontier + 1); index < end; index += 1) {
      if (isImpossible(index)) return true;
    }
    return false;
  }

  /**
   * Whether no operation can observe this state before it is overwritten, because every reader needs a value
   * that is unreachable from it. All such states are equivalent for the search.
   */
  isUnobservable(
    frontier: number,
    state: State,
    required: readonly number[],
    optional: readonly number[],
    budget: StepBudget,
  ): boolean {
    const { model, timeline } = this;
    if (model.leadsTo === undefined) return false;
    /** The index of the earliest return by which the state has certainly been overwritten. */
    let overwrittenAt = OPEN;
    const canDistinguish = (index: number): boolean => {
      const { input, output, overwrites, isTotal, observes, failed } = timeline.spanAt(index);
      if (overwrites || isTotal || failed) return false;
      if (output === undefined) return !observes;
      budget.left -= 1;
      return model.leadsTo?.(state, input, output) ?? true;
    };
    for (const index of required) {
      const { overwrites, returnsAt } = timeline.spanAt(index);
      if (overwrites) overwrittenAt = Math.min(overwrittenAt, returnsAt);
    }
    if (required.some(canDistinguish) || optional.some(canDistinguish)) return false;
    const end = timeline.firstSpan(frontier + HORIZON);
    for (let index = timeline.firstSpan(frontier + 1); index < end; index += 1) {
      const { invokedAfter, overwrites, returnsAt, failed } = timeline.spanAt(index);
      if (invokedAfter > overwrittenAt) return true;
      if (overwrites && !failed) overwrittenAt = Math.min(overwrittenAt, returnsAt);
      else if (canDistinguish(index)) return false;
    }
    return end === timeline.spans.length;
  }

  /**
   * Whether an operation that is invoked after the next return can write a state from which the operation
   * `index` can take effect.
   */
  private hasLaterEnablingWrite(index: number, frontier: number): boolean {
    const { timeline } = this;
    const first = timeline.firstSpan(frontier + 1);
    const end = timeline.firstSpan(timeline.spanAt(index).returnsAt + 1);
    const known = this.enablingWrites.get(index) ?? { found: -1, scannedFrom: end };
    if (known.found < 0 && known.scannedFrom > first) {
      // Scan backwards, and only as far as needed: scanning the whole history for each operation would be
      // quadratic.
      do known.scannedFrom -= 1;
      while (known.scannedFrom > first && !this.canEnable(known.scannedFrom, index));
      if (this.canEnable(known.scannedFrom, index)) known.found = known.scannedFrom;
      this.enablingWrites.set(index, known);
    }
    return known.found >= first;
  }

  private canEnable(source: number, index: number): boolean {
    const { timeline, model } = this;
    const { input, failed } = timeline.spanAt(source);
    if (source === index || failed) return false;
    const beginning = model.beginning?.(input);
    const waiting = timeline.spanAt(index);
    if (beginning === undefined || waiting.output === undefined) return false;
    return model.leadsTo?.(beginning, waiting.input, waiting.output) === true;
  }
}

interface EnablingWriteScan {
  /** The index of the last enabling write, or -1 if none has been found yet. */
  found: number;
  /** The lowest index that has been scanned. */
  scannedFrom: number;
}
