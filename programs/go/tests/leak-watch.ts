import { SECOND } from '../../../sim/index.ts';
import type { Micros } from '../../../sim/index.ts';
import type { Goroutine, GoroutineList } from '../process/goroutines.ts';

/** The time that goroutines get to end after the tests. Each further round is `GROWTH` times as long. */
const FIRST_ROUND = 5 * SECOND;
const GROWTH = 4;

/** The length of the last round: 15 days. */
const LAST_ROUND = FIRST_ROUND * GROWTH ** 9;

/** The most times that timers fire in a further round. They are late, as in a process that has been suspended. */
const MAX_WAKES = 1000;

/** The scheduling points of a round beyond which a longer one would cost too much. */
const MAX_POINTS = 2_000_000;

/** The waits that only another goroutine or a timer can end. */
const INTERNAL_WAIT = /^(?:chan |select|sync\.)/;

/**
 * Decides which goroutines are blocked forever after the tests. Go's collector proves that for most. Any other may be
 * waiting for what a pending timer does, so time passes ever faster until it wakes, or the last round is over.
 */
export class LeakWatch {
  leaked: readonly Goroutine[] = [];
  /** The goroutines that were still blocked when the watch had to end early. */
  undecided: readonly Goroutine[] = [];
  /** The length of the current round; 0 before the first. */
  private round: Micros = 0;
  private points = 0;
  /** The ids of the goroutines that have woken in the previous round. */
  private woken: ReadonlySet<number> = new Set();
  private readonly isOfTest: (goroutine: number) => boolean;

  constructor(isOfTest: (goroutine: number) => boolean) {
    this.isOfTest = isOfTest;
  }

  /** Whether time has passed that no real test process would see. A crash is then no failure. */
  get isBeyondFirstRound(): boolean {
    return this.round > FIRST_ROUND;
  }

  /** The shortest delay with which a timer fires. */
  get minTimerDelay(): Micros {
    return this.isBeyondFirstRound ? this.round / MAX_WAKES : 0;
  }

  /**
   * Takes the goroutines and the number of scheduling points at the end of a round, or before the first. Returns the length
   * of the next round, or 0 if there is none.
   */
  next(list: GoroutineList, points: number): Micros {
    const isAffordable = points - this.points <= MAX_POINTS;
    this.points = points;
    if (this.round > 0 && (this.decide(list) || !isAffordable)) return 0;
    this.round = this.round === 0 ? FIRST_ROUND : this.round * GROWTH;
    return this.round;
  }

  /** Returns whether no further round could change the result. */
  private decide({ goroutines, hasTimers }: GoroutineList): boolean {
    const blocked = goroutines.filter(
      ({ id, own, reason }) => own !== null && INTERNAL_WAIT.test(reason) && this.isOfTest(id),
    );
    const isStill =
      !hasTimers && goroutines.every(({ reason }) => !['runnable', 'preempted'].includes(reason));
    const isLast = isStill || this.round >= LAST_ROUND;
    const hasSlept = ({ waited }: Goroutine): boolean => waited >= this.round;
    this.leaked = blocked.filter((each) => each.isLeaked || isStill || (isLast && hasSlept(each)));
    const open = isLast ? [] : blocked.filter(({ isLeaked }) => !isLeaked);
    this.undecided = open.filter(hasSlept);
    // A goroutine that has woken in one round may have blocked forever at its end.
    const isDecided = open.every((each) => !hasSlept(each) && this.woken.has(each.id));
    this.woken = new Set(open.flatMap((each) => (hasSlept(each) ? [] : each.id)));
    return isDecided;
  }
}
