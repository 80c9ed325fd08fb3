import { SECOND } from '../../../../sim/index.ts';
import type { Micros } from '../../../../sim/index.ts';
import { isBlocked } from '../process/goroutines.ts';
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

/**
 * What a round has shown of a goroutine that is blocked at its end:
 *
 * - `leaked`: it will never wake.
 * - `asleep`: it has not woken in this round, but a later timer may wake it.
 * - `woken`: it has woken in this round, but may have blocked forever after that.
 * - `working`: it has woken in two rounds in a row.
 */
type Status = 'leaked' | 'asleep' | 'woken' | 'working';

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
  private decide(list: GoroutineList): boolean {
    const found: Record<Status, Goroutine[]> = { leaked: [], asleep: [], woken: [], working: [] };
    const isDead = !canAnythingRun(list);
    for (const each of list.goroutines)
      if (isBlocked(each) && this.isOfTest(each.id))
        found[isDead ? 'leaked' : this.statusOf(each)].push(each);
    this.leaked = found.leaked;
    this.undecided = found.asleep;
    this.woken = new Set([...found.woken, ...found.working].map(({ id }) => id));
    return this.round >= LAST_ROUND || found.asleep.length + found.woken.length === 0;
  }

  private statusOf({ id, isLeaked, waited }: Goroutine): Status {
    if (isLeaked) return 'leaked';
    if (waited < this.round) return this.woken.has(id) ? 'working' : 'woken';
    return this.round >= LAST_ROUND ? 'leaked' : 'asleep';
  }
}

function canAnythingRun({ goroutines, hasTimers }: GoroutineList): boolean {
  return hasTimers || goroutines.some(({ reason }) => reason === 'runnable' || reason === 'preempted');
}
