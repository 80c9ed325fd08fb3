import { streams } from '../../../../sim/index.ts';
import type { Micros } from '../../../../sim/index.ts';
import type { Kernel } from '../../runtime/kernel.ts';
import type { GoMemory } from '../linux/memory.ts';
import { Scheduler } from './scheduler.ts';
import type { Strategy } from './scheduler.ts';

/** The offsets of the fields of `steering` in `overlay/runtime/schedule.go`. */
const FIELDS = {
  untilDecision: 0,
  switchPeriod: 8,
  demotes: 16,
  untilSwitch: 24,
  redraws: 32,
  skipsGosched: 40,
} as const;

/** The calls of `Gosched` that a test makes during a pause before it counts as spinning. */
const YIELDS_BEFORE_SPIN = 8;

/** Connects Go's runtime to the {@link Scheduler} of its process. */
export class Steering {
  /** The number of points up to the last decision. */
  points = 0;
  private readonly kernel: Kernel;
  private readonly memory: GoMemory;
  private readonly scheduler: Scheduler;
  /** The address of `steering`; null until Go has asked for a decision. */
  private address: number | null = null;
  /** The points that the last decision has allowed. */
  private granted = 0;
  /** The number of goroutines that pause. */
  private paused = 0;
  /** The length of the stall that the running goroutine is about to begin, or 0. */
  private stall: Micros = 0;
  /** The calls of `Gosched` that need not wait for the latest pause. */
  private freeYields = 0;
  /** Whether a test has begun. Its calls of `Gosched` do not always let the others run first. */
  private isInTest = false;
  /** Whether a pause is ending. The process has then not been idle. */
  private isWaking = false;
  /** The functions that wake the goroutines which wait for the end of another's pause. */
  private readonly yielded: (() => void)[] = [];

  constructor(kernel: Kernel, memory: GoMemory) {
    this.kernel = kernel;
    this.memory = memory;
    this.scheduler = new Scheduler(streams(kernel.incarnation).stream('goroutines'));
  }

  get strategy(): Strategy {
    return this.scheduler.strategy;
  }

  /** Makes the decision that Go asks for. Returns whether its goroutine pauses, in which case `wake` is called later. */
  decide(address: number, wake: () => void): boolean {
    const { memory } = this;
    this.address = address;
    const passed = this.granted - memory.int64(address + FIELDS.untilDecision);
    const { points, switchPeriod, demotes, pause, stall } = this.scheduler.decide(passed);
    this.stall = stall;
    this.points += passed;
    this.granted = points;
    memory.setInt64(address + FIELDS.untilDecision, points);
    memory.setInt64(address + FIELDS.switchPeriod, switchPeriod);
    memory.setInt64(address + FIELDS.redraws, Number(this.strategy.redraws));
    memory.setInt64(address + FIELDS.skipsGosched, Number(this.isInTest));
    memory.setInt64(address + FIELDS.demotes, Number(demotes));
    if (pause === 0) return false;
    this.paused += 1;
    if (this.isInTest) this.freeYields = YIELDS_BEFORE_SPIN;
    this.kernel.after(pause, () => {
      this.paused -= 1;
      this.isWaking = true;
      for (const each of [wake, ...this.yielded.splice(0)]) each();
      this.isWaking = false;
    });
    return true;
  }

  /**
   * Returns whether a goroutine that calls `Gosched` waits for the next end of a pause, at which `wake` is called. It may
   * be spinning for a lock that the pausing goroutine holds. Its spin would count as computing, and lengthen later pauses.
   */
  awaitsPause(wake: () => void): boolean {
    if (this.paused === 0) return false;
    if (this.freeYields === 0) {
      this.yielded.push(wake);
      return true;
    }
    this.freeYields -= 1;
    return false;
  }

  /** Called before Go is resumed. */
  beforeResume(): void {
    if (this.paused === 0 && !this.isWaking) this.scheduler.wasIdle();
  }

  /** See {@link Scheduler.beginTest}. It takes effect at the next point. */
  beginTest(): void {
    this.isInTest = true;
    this.scheduler.beginTest();
    this.decideAtNextPoint(0);
  }

  /** See {@link Scheduler.preempts}. It takes effect at the next point. */
  setPreemption(isOn: boolean): void {
    this.scheduler.preempts = isOn;
    this.decideAtNextPoint(isOn ? 0 : Number.MAX_SAFE_INTEGER);
  }

  /** Called when a goroutine stops. Returns the length of its stall, or 0 if it stops for another reason. */
  takeStall(): Micros {
    const { stall } = this;
    this.stall = 0;
    return stall;
  }

  private decideAtNextPoint(untilSwitch: number): void {
    if (this.address === null) return;
    this.granted = 0;
    this.memory.setInt64(this.address + FIELDS.untilDecision, 0);
    this.memory.setInt64(this.address + FIELDS.untilSwitch, untilSwitch);
  }
}
