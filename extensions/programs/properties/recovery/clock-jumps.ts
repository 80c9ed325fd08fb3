import { HOUR, MINUTE, SECOND } from '../../../../sim/index.ts';
import type { Micros, ProcessTypes, WorldView } from '../../../../sim/index.ts';
import { REACTION_TIME } from './expiries.ts';
import type { Expiry } from './expiries.ts';

/** The totals by which clocks are moved ahead, in turn, before the run's maximum. They bound a recovery's time. */
const STEPS = [15 * MINUTE, 2 * HOUR];

/** The time that a system gets to react to a jump, and its max if new timers or work keep the system busy. */
const AFTER_JUMP = { min: 10 * SECOND, max: 2 * MINUTE };

const ofRuns = new WeakMap<WorldView<ProcessTypes>, ClockJumps>();

/** The jumps of one run's clocks, which all its waiting properties share. */
export class ClockJumps {
  /** How far the clocks have been moved ahead so far. */
  total: Micros = 0;
  private readonly max: Micros;
  /** The ids of the properties that are waiting, each with whether it tolerates a jump. */
  private readonly waiting = new Map<string, boolean>();

  private constructor(max: Micros) {
    this.max = max;
  }

  static of(view: WorldView<ProcessTypes>): ClockJumps {
    return ofRuns.getOrInsertComputed(view, () => new ClockJumps(view.maxClockJump ?? 0));
  }

  /** Whether the run allows any jump. */
  get areAllowed(): boolean {
    return this.max > 0;
  }

  /** How far the clocks can still be moved. */
  get left(): Micros {
    return Math.max(0, this.max - this.total);
  }

  /** The length of the next jump, or 0 if the clocks have been moved as far as the run allows. */
  get nextLength(): Micros {
    return Math.min(this.left, (STEPS.find((step) => step > this.total) ?? Infinity) - this.total);
  }

  /** The ids of the waiting properties, or null while one of them needs the clocks as they are. */
  get consenting(): readonly string[] | null {
    return [...this.waiting.values()].includes(false) ? null : [...this.waiting.keys()];
  }

  join(property: string, toleratesJump: boolean): void {
    this.waiting.set(property, toleratesJump);
  }

  leave(property: string): void {
    this.waiting.delete(property);
  }
}

/** What a stalled system may be waiting for. */
export interface Pending {
  /** The expiries that an ordinary wait would reach, the latest first. */
  readonly expiries: readonly Expiry[];
  /** Whether it has work that ends by itself, and that a jump would only make time out. */
  readonly hasWork: boolean;
  /** Whether the ordinary wait has ended, or has become expensive. */
  readonly isWaitOver: boolean;
}

/** The kind of a stall; see `Outstanding` in `recovery-wait.ts`. */
interface StallKind {
  readonly needsExpiry?: boolean;
  readonly repeatsEvery?: Micros;
}

/** `wait` gives the system time after a jump, and `none` leaves the stall to the ordinary wait. */
type SearchStep = { readonly kind: 'none' | 'wait' } | { readonly kind: 'jump'; readonly by: Micros };

/** The search for the deadline that ends one stall: jumps of the clocks, each followed by time to react. */
export class DeadlineSearch {
  /** Whether the system has had its time after the last possible jump. */
  hasFailed = false;
  private readonly jumps: ClockJumps;
  private jumpedAt: Micros | null = null;

  constructor(jumps: ClockJumps) {
    this.jumps = jumps;
  }

  /** The time until which the system may react to the last jump; -Infinity before the first. */
  get latestReaction(): Micros {
    return (this.jumpedAt ?? -Infinity) + AFTER_JUMP.max;
  }

  nextStep(now: Micros, { needsExpiry = false, repeatsEvery }: StallKind, pending: Pending): SearchStep {
    const { expiries, hasWork, isWaitOver } = pending;
    const by = needsExpiry ? this.lengthToLast(now, expiries) : this.jumps.nextLength;
    if (this.jumpedAt === null) {
      const isDue = repeatsEvery !== undefined || (isWaitOver && !hasWork);
      return isDue && by > 0 ? { kind: 'jump', by } : { kind: 'none' };
    }
    const isBusy = hasWork || expiries.some(({ due }) => due < this.latestReaction);
    const whenIdle = by > 0 || needsExpiry ? AFTER_JUMP.min : REACTION_TIME;
    if (now < this.jumpedAt + (repeatsEvery ?? (isBusy ? AFTER_JUMP.max : whenIdle))) return { kind: 'wait' };
    this.hasFailed = by === 0;
    return by > 0 ? { kind: 'jump', by } : { kind: 'none' };
  }

  recordJump(now: Micros, by: Micros): void {
    this.jumpedAt = now;
    this.jumps.total += by;
  }

  /** Data that a working system has not returned gets only one jump, which replaces the wait for known expiries. */
  private lengthToLast(now: Micros, [last]: readonly Expiry[]): Micros {
    const time = (last?.due ?? now) - now;
    return this.jumpedAt === null && time > REACTION_TIME
      ? Math.min(this.jumps.left, Math.ceil(time / SECOND) * SECOND)
      : 0;
  }
}
