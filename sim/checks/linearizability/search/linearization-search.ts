import { missing } from '../../../primitives/values/missing.ts';
import type { SequentialModel } from '../spec/sequential-model.ts';
import { clearBit, hasBit, setBit } from './bit-set.ts';
import type { StepBudget } from './step-budget.ts';
import { DeadConfigurations } from './dead-configurations.ts';
import { Lookahead } from './lookahead.ts';
import { STAGE } from './frame.ts';
import type { Frame } from './frame.ts';
import { SlotTable } from './slot-table.ts';
import { OPEN } from './timeline.ts';
import type { OperationSpan, Timeline } from './timeline.ts';
import { Path } from './path.ts';

/**
 * The number of dead ends (configurations without a linearization) in a row after which the search starts to prune by
 * lookahead. In easy searches, lookahead costs more than it saves.
 */
const LOOKAHEAD_FROM = 32;

/** The number of further returns for which the lookahead then stays on. */
const LOOKAHEAD_FOR = 512;

/** The state id shared by all states that no operation can observe: see {@link Lookahead.isUnobservable}. */
const UNOBSERVABLE = -1;

/**
 * Searches for a linearization of one object's history. This is the depth-first search of Wing and Gong
 * ("Testing and verifying concurrent objects", 1993), with the memoization and the just-in-time linearization
 * of Lowe ("Testing for linearizability", 2017): before a return, only the operations that enable it take
 * effect.
 *
 * A pending operation that has not taken effect is either _required_ (it must take effect before it returns)
 * or _optional_ (it may). An operation is optional if it never returns, or if it could already have taken
 * effect unobserved, because it would not have changed the state or because the state was overwritten right
 * after. The search need not decide whether it did. A read-only operation takes effect at its first
 * opportunity.
 *
 * The search can resume after the history has grown: see {@link reconsider}.
 */
export class LinearizationSearch<State, Input, Output> {
  /**
   * The length of the longest prefix of the history that the search has linearized, counted in returned
   * operations.
   */
  furthest = 0;
  private readonly model: SequentialModel<State, Input, Output>;
  private readonly timeline: Timeline<State, Input, Output>;
  /**
   * The stack of configurations, which stays between calls of `run`. `frame.ts` defines the terms `frontier`,
   * `chained` and `unseen`. A frame's required set is at `path.sets(frame)` in `path.bits`, and its optional
   * set follows `setLength` words later. `path.push` may replace `path.bits`, so read it again afterwards.
   */
  private readonly path: Path<State>;
  /**
   * The operation that each bit stands for. It follows the path, so frames are popped only through
   * `backtrack`.
   */
  private readonly slots: SlotTable<Input, Output>;
  private dead = new DeadConfigurations(1);
  private readonly lookahead: Lookahead<State, Input, Output>;
  private readonly stateIds = new Map<unknown, number>();
  /**
   * For each equivalence class of operations, the number of the last `findOthers` call that met one of its
   * operations. `kindRequired` records whether that operation had to take effect. Together they let the
   * search skip equivalent operations.
   */
  private readonly kindSeen: number[] = [];
  private readonly kindRequired: boolean[] = [];
  private scan = 0;
  private deadEndsSinceProgress = 0;
  private looksAheadUntil = 0;

  constructor(model: SequentialModel<State, Input, Output>, timeline: Timeline<State, Input, Output>) {
    this.model = model;
    this.timeline = timeline;
    this.path = new Path(model.initial);
    this.slots = new SlotTable(timeline);
    this.lookahead = new Lookahead(model, timeline);
  }

  /** The index of the return that stops the search at its furthest position. With lookahead, it can be a later one. */
  get obstacle(): number {
    const { frontier, returnsAt } = this.lookahead.obstacle;
    return frontier >= this.furthest ? returnsAt : this.furthest;
  }

  /** Returns whether a linearization exists up to the last return, or null if the budget ran out first. */
  run(budget: StepBudget): boolean | null {
    this.widen();
    const { path } = this;
    const { returns } = this.timeline;
    while (!path.isEmpty) {
      const frame = path.top;
      if (frame.frontier > this.furthest) {
        this.furthest = frame.frontier;
        this.deadEndsSinceProgress = 0;
      }
      if (frame.frontier === returns.length) return true;
      if (budget.left <= 0) return null;
      if (frame.stage === STAGE.arriving) {
        this.arrive(frame, budget);
        if (this.isDead(frame, budget)) {
          this.backtrack();
          continue;
        }
      }
      if (this.tryNext(frame, returns[frame.frontier] ?? missing('result'), budget)) continue;
      this.dead.add(positionOf(frame), frame.stateId, path.bits, path.sets(frame));
      this.deadEndsSinceProgress += 1;
      if (this.deadEndsSinceProgress >= LOOKAHEAD_FROM) this.looksAheadUntil = this.furthest + LOOKAHEAD_FOR;
      this.backtrack();
    }
    return false;
  }

  /**
   * Backtracks to the invocation of an operation whose outcome has just become known. Dead configurations
   * stay dead, because a known outcome only removes possibilities.
   */
  reconsider({ invokedAfter }: OperationSpan<Input, Output>): void {
    while (!this.path.isEmpty) {
      const frame = this.path.top;
      if (frame.frontier < invokedAfter) return;
      if (frame.frontier > invokedAfter || frame.chained) {
        this.backtrack();
        continue;
      }
      this.depart(frame);
      return;
    }
  }

  /** Pushes the next untried successor of a configuration. Returns false if there is none. */
  private tryNext(frame: Frame<State>, next: number, budget: StepBudget): boolean {
    const span = this.timeline.spanAt(next);
    while (frame.stage < STAGE.exhausted) {
      switch (frame.stage) {
        case STAGE.done: {
          const { bits, setLength } = this.path;
          const required = this.path.sets(frame);
          const isRequired = hasBit(bits, required, span.slot);
          const isOptional = hasBit(bits, required + setLength, span.slot);
          if (!isRequired && !isOptional) {
            frame.stage = STAGE.exhausted;
            this.passReturn(frame, span);
            return true;
          }
          frame.stage = isRequired ? STAGE.now : STAGE.unseen;
          break;
        }
        case STAGE.unseen:
          frame.stage = STAGE.now;
          // An operation that precedes an unobserved one between the same two returns can equally well follow
          // its return.
          if (frame.chained && (frame.unseen || this.step(frame.state, span, budget) !== frame.state)) break;
          this.passReturn(frame, span);
          return true;
        case STAGE.now:
          frame.stage = STAGE.others;
          frame.tried = -1;
          if (this.tryApply(frame, next, true, budget)) return true;
          break;
        default: {
          if (frame.tried < 0) this.findOthers(frame, next, budget);
          const other = frame.others[frame.tried];
          frame.tried += 1;
          if (other === undefined) frame.stage = STAGE.exhausted;
          else if (this.tryApply(frame, other, false, budget)) return true;
        }
      }
    }
    return false;
  }

  /** Advances past the return of an operation that has taken effect. */
  private passReturn(frame: Frame<State>, span: OperationSpan<Input, Output>): void {
    const { path } = this;
    const child = path.push(frame);
    clearBit(path.bits, path.before(child) + path.setLength, span.slot);
    child.frontier += 1;
  }

  /**
   * Lets an operation take effect, and returns false if it cannot. `returning` is true if it is the operation
   * that returns next.
   */
  private tryApply(frame: Frame<State>, index: number, returning: boolean, budget: StepBudget): boolean {
    const { path, slots } = this;
    const span = this.timeline.spanAt(index);
    if (frame.unseen && span.overwrites) return false;
    const after = this.step(frame.state, span, budget);
    if (after === undefined) return false;
    const isChange = after !== frame.state;
    if (
      !isChange &&
      !(span.overwrites && slots.hasOtherTotal(path.bits, path.sets(frame), path.setLength, index))
    )
      return false;
    const child = path.push(frame);
    const required = path.before(child);
    clearBit(path.bits, required, span.slot);
    clearBit(path.bits, required + path.setLength, span.slot);
    if (span.overwrites) slots.makeTotalOptional(path.bits, required, path.setLength);
    const seen = isChange && this.applyAllNoOps(required, after, budget);
    child.state = after;
    if (returning) child.frontier += 1;
    else {
      child.chained = true;
      child.unseen = span.isTotal && !seen;
    }
    return true;
  }

  /**
   * Lists the other pending operations that could take effect before the returning one. Those that enable it
   * come first.
   */
  private findOthers(frame: Frame<State>, next: number, budget: StepBudget): void {
    const { path, timeline } = this;
    const returning = timeline.spanAt(next);
    const required = path.sets(frame);
    const found = this.slots
      .operationsInEither(path.bits, required, path.setLength)
      .filter((index) => index !== next);
    found.sort((a, b) => timeline.spanAt(a).returnsAt - timeline.spanAt(b).returnsAt || a - b);
    this.scan += 1;
    this.isBestOfKind(frame, returning);
    const enabling: number[] = [];
    const rest: number[] = [];
    for (const index of found) {
      const span = timeline.spanAt(index);
      if (!this.isBestOfKind(frame, span) || (frame.unseen && span.overwrites)) continue;
      const after = this.step(frame.state, span, budget);
      if (after === undefined) continue;
      const enables = !returning.overwrites && this.step(after, returning, budget) !== undefined;
      (enables ? enabling : rest).push(index);
    }
    frame.others = [...enabling, ...rest];
    frame.tried = 0;
  }

  /**
   * Whether a pending operation is worth trying, given those that `findOthers` has already considered. It is
   * not if an equivalent operation returns earlier, unless this one must take effect and that one only may.
   */
  private isBestOfKind(frame: Frame<State>, { kind, slot }: OperationSpan<Input, Output>): boolean {
    const isRequired = hasBit(this.path.bits, this.path.sets(frame), slot);
    const isKnown = this.kindSeen[kind] === this.scan;
    if (isKnown && (!isRequired || this.kindRequired[kind] === true)) return false;
    this.kindSeen[kind] = this.scan;
    this.kindRequired[kind] = isRequired;
    return true;
  }

  /** Adds the operations that were invoked since the previous return to the pending sets. */
  private arrive(frame: Frame<State>, budget: StepBudget): void {
    const { path, timeline } = this;
    frame.stage = STAGE.done;
    frame.arrived = true;
    path.begin(frame);
    if (frame.chained) return;
    const required = path.sets(frame);
    const end = timeline.firstSpan(frame.frontier + 1);
    for (let index = timeline.firstSpan(frame.frontier); index < end; index += 1) {
      const span = timeline.spanAt(index);
      if (span.failed) continue;
      this.slots.arrive(index, span);
      if (span.returnsAt !== OPEN) {
        setBit(path.bits, required, span.slot);
        this.applyIfNoOp(required, frame.state, span, budget);
      } else if (!span.observes) setBit(path.bits, required + path.setLength, span.slot);
    }
  }

  /**
   * Releases the slots of the operations that {@link arrive} added for this frame, and resets the frame to
   * its first stage.
   */
  private depart(frame: Frame<State>): void {
    if (frame.arrived && !frame.chained) this.slots.depart(frame.frontier);
    frame.arrived = false;
    frame.stage = STAGE.arriving;
  }

  /**
   * Lets each pending operation take effect that must do so before it returns and would not change `state`.
   * Returns whether there was any. `required` is the offset of the frame's bit sets.
   */
  private applyAllNoOps(required: number, state: State, budget: StepBudget): boolean {
    const { path, slots } = this;
    let any = false;
    for (let offset = 0; offset < path.setLength; offset += 1) {
      for (let left = path.bits[required + offset] ?? missing('word'); left !== 0; left &= left - 1) {
        if (this.applyIfNoOp(required, state, slots.spanOf(offset, left), budget)) any = true;
      }
    }
    return any;
  }

  private applyIfNoOp(
    required: number,
    state: State,
    span: OperationSpan<Input, Output>,
    budget: StepBudget,
  ): boolean {
    if (this.step(state, span, budget) !== state) return false;
    const { bits, setLength } = this.path;
    clearBit(bits, required, span.slot);
    if (!span.observes) setBit(bits, required + setLength, span.slot);
    return true;
  }

  /**
   * Spends one step of the budget. Returns the state after the operation, or undefined if it is impossible.
   */
  private step(
    state: State,
    { input, output }: OperationSpan<Input, Output>,
    budget: StepBudget,
  ): State | undefined {
    budget.left -= 1;
    return this.model.step(state, input, output);
  }

  /**
   * Whether the configuration that the search has just reached is known to have no linearization. It also
   * sets `frame.stateId`, under which `run` later records the frame as dead.
   */
  private isDead(frame: Frame<State>, budget: StepBudget): boolean {
    const { path, dead, lookahead, slots } = this;
    frame.stateId = this.idOf(frame.state);
    if (path.isNoBetterThanBefore(frame)) return true;
    if (dead.size === 0) return false;
    const position = positionOf(frame);
    const sets = path.sets(frame);
    if (dead.has(position, frame.stateId, path.bits, sets)) return true;
    if (frame.frontier >= this.looksAheadUntil) return false;
    const { frontier, state } = frame;
    const required = slots.operationsIn(path.bits, sets, path.setLength);
    const optional = slots.operationsIn(path.bits, sets + path.setLength, path.setLength);
    if (lookahead.isHopeless(frontier, state, required, optional, budget)) return true;
    if (!lookahead.isUnobservable(frontier, state, required, optional, budget)) return false;
    frame.stateId = UNOBSERVABLE;
    return dead.has(position, UNOBSERVABLE, path.bits, sets);
  }

  private idOf(state: State): number {
    const key = this.model.keyOf?.(state) ?? state;
    const known = this.stateIds.get(key);
    if (known !== undefined) return known;
    this.stateIds.set(key, this.stateIds.size);
    return this.stateIds.size - 1;
  }

  private backtrack(): void {
    this.depart(this.path.top);
    this.path.pop();
  }

  /** Widens the bit sets to the timeline's current number of slots. */
  private widen(): void {
    const setLength = Math.max(1, Math.ceil(this.timeline.slots / 32));
    if (setLength <= this.path.setLength) return;
    this.path.widen(setLength);
    this.dead = new DeadConfigurations(setLength);
  }
}

/**
 * Packs a search frame's position in the history, and the two flags that restrict its next step, into one
 * integer for the memoization table.
 */
function positionOf({ frontier, chained, unseen }: Frame<unknown>): number {
  return frontier * 4 + (chained ? 1 : 0) + (unseen ? 2 : 0);
}
