import type { SequentialModel } from '../spec/sequential-model.ts';
import type { Budget } from './step-budget.ts';
import { OPEN } from './timeline.ts';
import type { Timeline } from './timeline.ts';

/** How many returns ahead the search looks. */
const HORIZON = 128;

/**
 * Detects an operation that can never take effect: it needs a state that the present one does not lead to, and that no
 * later operation can begin. Where the answers say much (every value is written once), this shows a wrong turn long
 * before the history reaches the place where nothing fits.
 */
export class Lookahead<State, Input, Output> {
  private readonly model: SequentialModel<State, Input, Output>;
  private readonly timeline: Timeline<State, Input, Output>;
  /** By number of an operation, the last that could give it a beginning, as far as that was looked for. */
  private readonly lastBeginnings = new Map<number, LastBeginning>();

  constructor(model: SequentialModel<State, Input, Output>, timeline: Timeline<State, Input, Output>) {
    this.model = model;
    this.timeline = timeline;
  }

  /**
   * Whether an operation that must still take effect never can: one of those that are owed, or that come next. `spare`: those
   * under way that may still take effect.
   */
  isHopeless(
    frontier: number,
    state: State,
    owed: readonly number[],
    spare: readonly number[],
    budget: Budget,
  ): boolean {
    const underWay = [...owed, ...spare];
    const waitsInVain = (index: number): boolean => {
      const { input, output, overwrites } = this.timeline.spanAt(index);
      if (output === undefined || overwrites) return false;
      budget.left -= 1;
      if (this.model.leadsTo?.(state, input, output) ?? true) return false;
      if (this.hasLaterBeginning(index, frontier)) return false;
      return !underWay.some((source) => this.isBeginningOf(source, index));
    };
    for (const index of owed) if (waitsInVain(index)) return true;
    const end = this.timeline.firstSpan(frontier + HORIZON);
    for (let index = this.timeline.firstSpan(frontier + 1); index < end; index += 1) {
      if (waitsInVain(index)) return true;
    }
    return false;
  }

  /**
   * Whether no operation can tell this state from another such one before it is overwritten: everything that looks at it
   * would have to find something to which it does not lead. What was done to get there makes no difference then.
   */
  isUnseen(
    frontier: number,
    state: State,
    owed: readonly number[],
    spare: readonly number[],
    budget: Budget,
  ): boolean {
    const { model, timeline } = this;
    if (model.leadsTo === undefined) return false;
    /** An operation that begins after this return finds another state. */
    let overwrittenAt = OPEN;
    const canDistinguish = (index: number): boolean => {
      const { input, output, overwrites, isTotal, observes, failed } = timeline.spanAt(index);
      if (overwrites || isTotal || failed) return false;
      if (output === undefined) return !observes;
      budget.left -= 1;
      return model.leadsTo?.(state, input, output) ?? true;
    };
    for (const index of owed) {
      const { overwrites, returnsAt } = timeline.spanAt(index);
      if (overwrites) overwrittenAt = Math.min(overwrittenAt, returnsAt);
    }
    if (owed.some(canDistinguish) || spare.some(canDistinguish)) return false;
    const end = timeline.firstSpan(frontier + HORIZON);
    for (let index = timeline.firstSpan(frontier + 1); index < end; index += 1) {
      const { invokedAfter, overwrites, returnsAt, failed } = timeline.spanAt(index);
      if (invokedAfter > overwrittenAt) return true;
      if (overwrites && !failed) overwrittenAt = Math.min(overwrittenAt, returnsAt);
      else if (canDistinguish(index)) return false;
    }
    return end === timeline.spans.length;
  }

  /** Whether something that is invoked later than the next return could give an operation a beginning. */
  private hasLaterBeginning(index: number, frontier: number): boolean {
    const { timeline } = this;
    const first = timeline.firstSpan(frontier + 1);
    const end = timeline.firstSpan(timeline.spanAt(index).returnsAt + 1);
    const known = this.lastBeginnings.get(index) ?? { found: -1, sought: end };
    if (known.found < 0 && known.sought > first) {
      // From the last backwards, and no further than was asked for: the whole history would be too long for each.
      do known.sought -= 1;
      while (known.sought > first && !this.isBeginningOf(known.sought, index));
      if (this.isBeginningOf(known.sought, index)) known.found = known.sought;
      this.lastBeginnings.set(index, known);
    }
    return known.found >= first;
  }

  private isBeginningOf(source: number, index: number): boolean {
    const { timeline, model } = this;
    const { input, failed } = timeline.spanAt(source);
    if (source === index || failed) return false;
    const beginning = model.beginning?.(input);
    const waiting = timeline.spanAt(index);
    if (beginning === undefined || waiting.output === undefined) return false;
    return model.leadsTo?.(beginning, waiting.input, waiting.output) === true;
  }
}

interface LastBeginning {
  /** -1: none yet. */
  found: number;
  /** From here on there is none but that. */
  sought: number;
}
