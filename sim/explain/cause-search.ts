import type { Micros } from '../clock/micros.ts';
import { lengthOf } from '../service/client-waits.ts';
import { fewestNeeded } from '../witness/fewest-needed.ts';
import type { Disturbance } from './baseline.ts';
import { ENOUGH, HALF } from './experiments.ts';
import type { Experiments, Part, Roles, Search, Start } from './experiments.ts';
import type { Variation } from './variation.ts';

/** More faults than this explain nothing to a reader. */
export const MOST_PARTS = 4;

/** Draws by which parts are chosen, and others that show whether they were the right ones. */
const SOUGHT = [1, 2];
const SHOWN = [21, 22, 23, 24];
const CHECKED_AFTER = 10;

/** Why clients waited, as far as experiments tell. */
export interface Cause extends Disturbance {
  /**
   * `parts`: with these, the wait comes back, and without them it does not. `chance`: with other delays, the same faults do not have
   * this effect. `no-fault`: the same seed has it without any fault, or most runs without faults have one as long.
   * `unknown`: more is needed than can be told, or something else.
   */
  readonly because: 'parts' | 'chance' | 'no-fault' | 'unknown';
  readonly parts: readonly Part[];
  /** For each part: the nodes that it had to strike by their roles, since others have these with other delays. */
  readonly roles: readonly Roles[];
  /** They bring it back from the state that the run had at this moment, after other faults. Null: no others have to strike. */
  readonly since: Micros | null;
  /** In how many of so many fresh draws it came back with these parts alone; 0 of 0: not tried. */
  readonly again: { readonly times: number; readonly of: number };
  /** How much of it was left without them, from 0 to 1. */
  readonly left: number;
  /** With each of these settings alone, the same parts do not have this effect. */
  readonly remedies: readonly Variation[];
}

/** Parts with which a wait comes back. */
type Enough = Pick<Cause, 'parts' | 'again'>;

/** Finds the fewest parts of a plan without which a disturbance would not have been. */
export class CauseSearch {
  private readonly experiments: Experiments;
  private readonly time: Disturbance;
  /** What has struck by its end. */
  private readonly before: readonly Part[];

  constructor(experiments: Experiments, time: Disturbance, parts: readonly Part[]) {
    this.experiments = experiments;
    this.time = time;
    this.before = parts.filter(({ at }) => at < time.until);
  }

  /** `known`: what has explained others. `tell` is called whenever more is known, for the search may be ended at any time. */
  *cause(known: readonly (readonly Part[])[], tell: (cause: Cause) => void): Search<void> {
    const { experiments, time, before } = this;
    const found = yield* this.causeOf(known, tell);
    if (found.because === 'parts') return;
    if ((yield* experiments.leftOfRun(time, before)) > HALF) return tell(this.without('no-fault'));
    if (found.because === 'chance') {
      // Faults that last may lead to such a wait again and again, and only chance decides when.
      const orUntil = Math.max(
        ...before.filter(({ at }) => at <= time.from).map((part) => experiments.endOf(part)),
      );
      const anyTime = new CauseSearch(experiments, { ...time, orUntil }, before);
      if (orUntil > time.until && (yield* anyTime.causeOf(known, tell)).because === 'parts') return;
    }
    tell(found);
  }

  /**
   * The same for an outage within the baseline, whose likely cause is the settings. `again`: how many runs without faults have one
   * about as long.
   */
  *causeWithinBaseline(
    again: Cause['again'],
    known: readonly (readonly Part[])[],
    tell: (cause: Cause) => void,
  ): Search<void> {
    const { experiments, time, before } = this;
    const isCommon = 2 * again.times > again.of;
    if (!isCommon && before.length > 0 && (yield* experiments.leftOfRun(time, before)) <= HALF)
      return yield* this.cause(known, tell);
    const cause = { ...this.without('no-fault'), ...(isCommon && { again }) };
    tell(cause);
    tell({
      ...cause,
      remedies: yield* experiments.remedies(time, [], { since: 0, after: 0, byRole: false }),
    });
  }

  /** Tells only of parts that are its cause. */
  private *causeOf(known: readonly (readonly Part[])[], tell: (cause: Cause) => void): Search<Cause> {
    const { experiments, time, before } = this;
    const since = yield* this.lastRemedy();
    if (since === null) return this.without('unknown');
    let best = this.without('chance');
    for (const start of this.startsFrom(since)) {
      const acting = before.filter((part) => experiments.endOf(part) > start.since);
      const whole = yield* experiments.again(time, acting, start);
      if (whole.draws.length < ENOUGH) continue;
      let found: Cause | null = null;
      for (const parts of known) found ??= yield* this.checked(parts, acting, start);
      found ??= yield* this.partsOf(acting, start, whole.draws);
      if (found.because === 'parts') {
        tell(found);
        const cause = yield* this.withEarlier(found, start);
        tell(cause);
        if (cause.since === null)
          tell({ ...cause, remedies: yield* experiments.remedies(time, cause.parts, start) });
        return cause;
      }
      if (best.because === 'chance' || found.left < best.left) best = found;
    }
    return best;
  }

  /** An answer that names no parts. */
  private without(because: Cause['because']): Cause {
    const again = { times: 0, of: 0 };
    return { ...this.time, because, parts: [], roles: [], since: null, again, left: 1, remedies: [] };
  }

  /** What has struck before a start, and is none of these parts. */
  private earlier(parts: readonly Part[], { since }: Start): readonly Part[] {
    return this.before.filter((part) => part.at < since && !parts.includes(part));
  }

  /** That these parts bring it back from a start on. */
  private causeIn({ parts, again }: Enough, start: Start, left: number): Cause {
    const because = left <= HALF && parts.length <= MOST_PARTS ? 'parts' : 'unknown';
    const since = this.earlier(parts, start).length === 0 ? null : start.since;
    const roles = parts.map((part) => this.experiments.rolesOf(part, start));
    return { ...this.time, because, parts, roles, since, again, left, remedies: [] };
  }

  /**
   * The cause in a run that has no other faults from its beginning. What is over may have left something behind that the wait needs,
   * such as a blank disk or a member fewer: then it is a part, too.
   */
  private *withEarlier(found: Cause, start: Start): Search<Cause> {
    const { experiments, time, before } = this;
    const earlier = this.earlier(found.parts, start);
    const since = before[0]?.at;
    if (earlier.length === 0 || since === undefined) return found;
    const starts = experiments.startsAt(since).toSorted((each) => (each.byRole === start.byRole ? -1 : 1));
    for (const first of starts) {
      const { draws, of } = yield* experiments.again(time, found.parts, first, CHECKED_AFTER);
      const again = { times: draws.length, of };
      if (draws.length >= ENOUGH) return this.causeIn({ parts: found.parts, again }, first, found.left);
    }
    for (const first of found.parts.length < MOST_PARTS ? starts : []) {
      const { draws } = yield* experiments.again(time, [...earlier, ...found.parts], first);
      if (draws.length < ENOUGH) continue;
      const more = yield* this.enough(earlier, first, draws, found.parts);
      if (more === null || more.parts.length > MOST_PARTS) break;
      const cause = this.causeIn(more, first, yield* this.leftAfterAll(more.parts));
      return cause.because === 'parts' ? cause : found;
    }
    return found;
  }

  /** Where the run may go another way: the later, the less is left to chance; and with faults that name nodes, or their roles. */
  private startsFrom(since: Micros): readonly Start[] {
    const { time, before } = this;
    const latest = time.from + (HALF / 2) * lengthOf(time);
    const later = before.reduce((last, { at }) => (at <= latest ? Math.max(last, at) : last), time.from);
    const moments = time.orUntil === undefined ? [since, time.from, later] : [since];
    return [...new Set(moments)].flatMap((at) => this.experiments.startsAt(at));
  }

  /** The last moment at which it would have helped to put everything right. Null: there is none. */
  private *lastRemedy(): Search<Micros | null> {
    const { experiments, time } = this;
    const moments = [...new Set(this.before.map(({ at }) => at))].sort((a, b) => b - a);
    const isRemedy = function* (at: Micros): Search<boolean> {
      const start = { since: at, after: experiments.eventBefore(at), byRole: false };
      return (yield* experiments.left(time, [], start, [1, 2])) <= HALF / 2;
    };
    // The latest first.
    let low = Math.max(
      0,
      moments.findIndex((at) => at <= time.from),
    );
    const first = moments[low];
    if (first === undefined) return null;
    if (yield* isRemedy(first)) return first;
    let high = moments.length - 1;
    if (low === high || !(yield* isRemedy(moments[high] ?? 0))) return null;
    while (high - low > 1) {
      const middle = (low + high) >> 1;
      if (yield* isRemedy(moments[middle] ?? 0)) high = middle;
      else low = middle;
    }
    return moments[high] ?? null;
  }

  /** What has explained another disturbance, if it explains this one, too. */
  private *checked(parts: readonly Part[], acting: readonly Part[], start: Start): Search<Cause | null> {
    const { experiments, time } = this;
    if (!parts.every((part) => acting.includes(part))) return null;
    const { draws, of } = yield* experiments.again(time, parts, start);
    if (draws.length < ENOUGH) return null;
    const left = yield* this.leftAfterAll(parts);
    return left > HALF ? null : this.causeIn({ parts, again: { times: draws.length, of } }, start, left);
  }

  /** How much of it there is in the whole run without these parts, as if they had never struck. */
  private *leftWithout(parts: readonly Part[], draws: readonly number[]): Search<number> {
    const since = Math.min(this.time.from, ...parts.map(({ at }) => at));
    const start = { since, after: this.experiments.eventBefore(since), byRole: false };
    const others = this.before.filter((part) => !parts.includes(part));
    return yield* this.experiments.left(this.time, others, start, draws);
  }

  /** The same, as far as it decides: neither other delays nor those of the run itself may lead to it without these parts. */
  private *leftAfterAll(parts: readonly Part[]): Search<number> {
    const left = yield* this.leftWithout(parts, SHOWN);
    return left > HALF ? left : Math.max(left, yield* this.experiments.leftOfRun(this.time, parts));
  }

  private *partsOf(acting: readonly Part[], start: Start, draws: readonly number[]): Search<Cause> {
    const found = yield* this.enough(acting, start, draws);
    if (found === null) return this.without('unknown');
    const { again } = found;
    let { parts } = found;
    let left = yield* this.leftAfterAll(parts);
    // What the others do without these belongs to them: each of two faults can be enough.
    while (left > HALF && parts.length < MOST_PARTS) {
      const next = yield* this.mostUseful(parts);
      if (next === null) break;
      parts = [...parts, next];
      left = yield* this.leftAfterAll(parts);
    }
    return this.causeIn({ parts: parts.toSorted((a, b) => a.at - b.at), again }, start, left);
  }

  /** The part without which, beside these, the least is left. Null: none makes a difference. */
  private *mostUseful(parts: readonly Part[]): Search<Part | null> {
    let [best, least]: [Part | null, number] = [null, yield* this.leftWithout(parts, SOUGHT)];
    for (const part of this.before) {
      if (parts.includes(part) || this.experiments.endOf(part) <= this.time.from) continue;
      const left = yield* this.leftWithout([...parts, part], SOUGHT);
      if (left < least) [best, least] = [part, left];
    }
    return best;
  }

  /**
   * The fewest of these parts with which, beside the `fixed` ones, it comes back in most draws. Null: there are none. `known`: draws in
   * which it does with all.
   */
  private *enough(
    acting: readonly Part[],
    start: Start,
    known: readonly number[],
    fixed: readonly Part[] = [],
  ): Search<Enough | null> {
    const { experiments, time } = this;
    // A draw in which too few parts do not bring it back is one more that counts.
    for (let draws = 1; draws <= 3; draws += 1) {
      const search = fewestNeeded(acting);
      let round = search.next();
      while (round.done !== true)
        round = search.next(
          yield* experiments.comesBack(time, [...round.value, ...fixed], start, known.slice(0, draws)),
        );
      if (round.value.length === 0) return null;
      const parts = [...round.value, ...fixed].sort((a, b) => a.at - b.at);
      // These were found with the first draws, which says little of others; unless nothing was left out.
      const check = yield* experiments.again(
        time,
        parts,
        start,
        round.value.length === acting.length ? 0 : CHECKED_AFTER,
      );
      if (check.draws.length >= ENOUGH) return { parts, again: { times: check.draws.length, of: check.of } };
    }
    return null;
  }
}
