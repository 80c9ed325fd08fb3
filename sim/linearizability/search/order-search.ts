import type { SequentialModel } from '../spec/sequential-model.ts';
import { clearBit, hasBit, setBit } from './bit-set.ts';
import type { Budget } from './step-budget.ts';
import { DeadConfigurations } from './dead-configurations.ts';
import { Lookahead } from './lookahead.ts';
import { STAGE } from './frame.ts';
import type { Frame } from './frame.ts';
import { Occupants } from './occupants.ts';
import { OPEN } from './timeline.ts';
import type { Span, Timeline } from './timeline.ts';
import { Path } from './path.ts';

/** Looking ahead pays only after this many dead configurations. */
const LOOKAHEAD_FROM = 32;

/** Stands for all states that no operation can distinguish: see {@link Lookahead.isUnseen}. */
const UNSEEN = -1;

/**
 * Looks for an order of one object's operations that agrees with its history: the depth-first search of Wing and Gong,
 * "Testing and verifying concurrent objects", 1993, with Lowe's memoisation ("Testing for linearizability", 2017), and
 * just in time as in the same paper: before a return only what makes it possible.
 *
 * An operation that is under way and has not taken effect is either _owed_ (it must, before it returns) or _to spare_
 * (it may). To spare is what never returned; and what has had an occasion to happen without leaving a trace, because it
 * would not have changed the state, or because the state was overwritten right after. Of such an operation nobody can
 * tell whether it has happened then, so the search need not decide. What only looks at the state does so at the first
 * occasion.
 *
 * It can go on when the history has grown: see {@link reconsider}.
 */
export class Search<State, Input, Output> {
  /** The largest number of returns that any order agreed with. */
  furthest = 0;
  private readonly model: SequentialModel<State, Input, Output>;
  private readonly timeline: Timeline<State, Input, Output>;
  private readonly way: Path<State>;
  private readonly occupants: Occupants<Input, Output>;
  private dead = new DeadConfigurations(1);
  private readonly lookahead: Lookahead<State, Input, Output>;
  private readonly stateIds = new Map<unknown, number>();
  /** By kind, when it was last seen among others, and whether that was owed. */
  private readonly kindSeen: number[] = [];
  private readonly kindOwed: boolean[] = [];
  private look = 0;

  constructor(model: SequentialModel<State, Input, Output>, timeline: Timeline<State, Input, Output>) {
    this.model = model;
    this.timeline = timeline;
    this.way = new Path(model.initial);
    this.occupants = new Occupants(timeline);
    this.lookahead = new Lookahead(model, timeline);
  }

  /** Whether there is such an order up to the last return; null when the budget has ended before that was known. */
  run(budget: Budget): boolean | null {
    this.widen();
    const { way } = this;
    const { returns } = this.timeline;
    while (!way.isEmpty) {
      const frame = way.top;
      if (frame.frontier > this.furthest) this.furthest = frame.frontier;
      if (frame.frontier === returns.length) return true;
      if (budget.left <= 0) return null;
      if (frame.stage === STAGE.arriving) {
        this.arrive(frame, budget);
        if (this.leadsNowhere(frame, budget)) {
          this.leave();
          continue;
        }
      }
      if (this.goOn(frame, returns[frame.frontier] ?? 0, budget)) continue;
      this.dead.add(placeOf(frame), frame.stateId, way.bits, way.sets(frame));
      this.leave();
    }
    return false;
  }

  /**
   * Something has become known of an operation: all that was decided since its invocation is decided anew. What was
   * found to lead nowhere still does, for more knowledge never makes more possible.
   */
  reconsider({ invokedAfter }: Span<Input, Output>): void {
    while (!this.way.isEmpty) {
      const frame = this.way.top;
      if (frame.frontier < invokedAfter) return;
      if (frame.frontier > invokedAfter || frame.chained) {
        this.leave();
        continue;
      }
      this.depart(frame);
      return;
    }
  }

  /** Takes one more step from the configuration; false if there is none left. */
  private goOn(frame: Frame<State>, next: number, budget: Budget): boolean {
    const span = this.timeline.spanAt(next);
    while (frame.stage < STAGE.exhausted) {
      switch (frame.stage) {
        case STAGE.done: {
          const { bits, words } = this.way;
          const owed = this.way.sets(frame);
          const isOwed = hasBit(bits, owed, span.slot);
          const isSpare = hasBit(bits, owed + words, span.slot);
          if (!isOwed && !isSpare) {
            frame.stage = STAGE.exhausted;
            this.passReturn(frame, span);
            return true;
          }
          frame.stage = isOwed ? STAGE.now : STAGE.unseen;
          break;
        }
        case STAGE.unseen:
          frame.stage = STAGE.now;
          // What comes before an unseen operation in the same gap can as well come after its return.
          if (frame.chained && (frame.unseen || this.step(frame.state, span, budget) !== frame.state)) break;
          this.passReturn(frame, span);
          return true;
        case STAGE.now:
          frame.stage = STAGE.others;
          frame.tried = -1;
          if (this.take(frame, next, true, budget)) return true;
          break;
        default: {
          if (frame.tried < 0) this.findOthers(frame, next, budget);
          const other = frame.others[frame.tried];
          frame.tried += 1;
          if (other === undefined) frame.stage = STAGE.exhausted;
          else if (this.take(frame, other, false, budget)) return true;
        }
      }
    }
    return false;
  }

  /** Goes past the return of an operation that has taken effect. */
  private passReturn(frame: Frame<State>, span: Span<Input, Output>): void {
    const { way } = this;
    const child = way.push(frame);
    clearBit(way.bits, way.before(child) + way.words, span.slot);
    child.frontier += 1;
  }

  /** Lets an operation take effect, if it can; `returning`: it is the one that returns next. */
  private take(frame: Frame<State>, index: number, returning: boolean, budget: Budget): boolean {
    const { way, occupants } = this;
    const span = this.timeline.spanAt(index);
    if (frame.unseen && span.overwrites) return false;
    const after = this.step(frame.state, span, budget);
    if (after === undefined) return false;
    const isChange = after !== frame.state;
    if (!isChange && !(span.overwrites && occupants.oweTotal(way.bits, way.sets(frame), way.words, index)))
      return false;
    const child = way.push(frame);
    const owed = way.before(child);
    clearBit(way.bits, owed, span.slot);
    clearBit(way.bits, owed + way.words, span.slot);
    if (span.overwrites) occupants.spareTotal(way.bits, owed, way.words);
    const seen = isChange && this.settleAll(owed, after, budget);
    child.state = after;
    if (returning) child.frontier += 1;
    else {
      child.chained = true;
      child.unseen = span.isTotal && !seen;
    }
    return true;
  }

  /** The others that could take effect before the one that returns, those first that make it possible. */
  private findOthers(frame: Frame<State>, next: number, budget: Budget): void {
    const { way, timeline } = this;
    const returning = timeline.spanAt(next);
    const owed = way.sets(frame);
    const found = this.occupants.inEither(way.bits, owed, way.words).filter((index) => index !== next);
    found.sort((a, b) => timeline.spanAt(a).returnsAt - timeline.spanAt(b).returnsAt || a - b);
    this.look += 1;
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

  /** Whether no other of its kind, asked about before in the same look, is due earlier and at least as much owed. */
  private isBestOfKind(frame: Frame<State>, { kind, slot }: Span<Input, Output>): boolean {
    const isOwed = hasBit(this.way.bits, this.way.sets(frame), slot);
    const isKnown = this.kindSeen[kind] === this.look;
    if (isKnown && (!isOwed || this.kindOwed[kind] === true)) return false;
    this.kindSeen[kind] = this.look;
    this.kindOwed[kind] = isOwed;
    return true;
  }

  /** Those that were invoked since the return before. */
  private arrive(frame: Frame<State>, budget: Budget): void {
    const { way, timeline } = this;
    frame.stage = STAGE.done;
    frame.arrived = true;
    way.begin(frame);
    if (frame.chained) return;
    const owed = way.sets(frame);
    const end = timeline.firstSpan(frame.frontier + 1);
    for (let index = timeline.firstSpan(frame.frontier); index < end; index += 1) {
      const span = timeline.spanAt(index);
      if (span.failed) continue;
      this.occupants.arrive(index, span);
      if (span.returnsAt !== OPEN) {
        setBit(way.bits, owed, span.slot);
        this.settle(owed, frame.state, span, budget);
      } else if (!span.observes) setBit(way.bits, owed + way.words, span.slot);
    }
  }

  /** Undoes {@link arrive}. */
  private depart(frame: Frame<State>): void {
    if (frame.arrived && !frame.chained) this.occupants.depart(frame.frontier);
    frame.arrived = false;
    frame.stage = STAGE.arriving;
  }

  /** Settles each owed operation that would not change this state; returns whether there was any. `owed`: where its sets begin. */
  private settleAll(owed: number, state: State, budget: Budget): boolean {
    const { way, occupants } = this;
    let any = false;
    for (let word = 0; word < way.words; word += 1) {
      for (let left = way.bits[owed + word] ?? 0; left !== 0; left &= left - 1) {
        if (this.settle(owed, state, occupants.spanOf(word, left), budget)) any = true;
      }
    }
    return any;
  }

  private settle(owed: number, state: State, span: Span<Input, Output>, budget: Budget): boolean {
    if (this.step(state, span, budget) !== state) return false;
    const { bits, words } = this.way;
    clearBit(bits, owed, span.slot);
    if (!span.observes) setBit(bits, owed + words, span.slot);
    return true;
  }

  private step(state: State, { input, output }: Span<Input, Output>, budget: Budget): State | undefined {
    budget.left -= 1;
    return this.model.step(state, input, output);
  }

  /** Whether no way can lead on from a configuration at which the search has just arrived. */
  private leadsNowhere(frame: Frame<State>, budget: Budget): boolean {
    const { way, dead, lookahead, occupants } = this;
    frame.stateId = this.idOf(frame.state);
    if (way.isNoBetterThanBefore(frame)) return true;
    if (dead.size === 0) return false;
    const place = placeOf(frame);
    const sets = way.sets(frame);
    if (dead.has(place, frame.stateId, way.bits, sets)) return true;
    if (dead.size < LOOKAHEAD_FROM) return false;
    const { frontier, state } = frame;
    const owed = occupants.in(way.bits, sets, way.words);
    const spare = occupants.in(way.bits, sets + way.words, way.words);
    if (lookahead.isHopeless(frontier, state, owed, spare, budget)) return true;
    if (!lookahead.isUnseen(frontier, state, owed, spare, budget)) return false;
    frame.stateId = UNSEEN;
    return dead.has(place, UNSEEN, way.bits, sets);
  }

  private idOf(state: State): number {
    const key = this.model.keyOf?.(state) ?? state;
    const known = this.stateIds.get(key);
    if (known !== undefined) return known;
    this.stateIds.set(key, this.stateIds.size);
    return this.stateIds.size - 1;
  }

  private leave(): void {
    this.depart(this.way.top);
    this.way.pop();
  }

  /** Makes room for as many slots as there are by now. */
  private widen(): void {
    const words = Math.max(1, Math.ceil(this.timeline.slots / 32));
    if (words <= this.way.words) return;
    this.way.widen(words);
    this.dead = new DeadConfigurations(words);
  }
}

/** Where in the history a configuration stands, and what may come next there. */
function placeOf({ frontier, chained, unseen }: Frame<unknown>): number {
  return frontier * 4 + (chained ? 1 : 0) + (unseen ? 2 : 0);
}
