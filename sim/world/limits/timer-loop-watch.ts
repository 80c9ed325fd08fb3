import type { Micros } from '../../primitives/clock/micros.ts';
import type { ProcessTypes } from '../../primitives/process/process.ts';
import type { ViolationDetail } from '../../checks/property/property.ts';
import type { WorldState } from '../state/world-state.ts';
import { EventRateRecorder } from './event-rate-recorder.ts';

/** The number of events between two checks is the run's limit per second divided by this, and at least `MIN_BLOCK`. */
const BLOCKS_PER_LIMIT = 40;
const MIN_BLOCK = 2_500;

/** One timer must cause this share of a block's events. The rest leaves room for its saves, and for other nodes' loops. */
const LOOP_SHARE = 0.1;

/**
 * Detects a timer of a process that keeps firing while virtual time stands still. The limit of events per second would end
 * such a run too, but only after twenty times as many events, all of which its trace and each shrinking candidate repeat.
 */
export class TimerLoopWatch<T extends ProcessTypes> {
  /** The number of the event after which the next check is due. */
  dueAt: number;
  private readonly world: WorldState<T>;
  private readonly block: number;
  private checkedAt: Micros = -1;
  private recorder: EventRateRecorder<T> | null = null;

  constructor(world: WorldState<T>, eventsPerSecond: number) {
    this.world = world;
    this.block = Math.max(MIN_BLOCK, Math.ceil(eventsPerSecond / BLOCKS_PER_LIMIT));
    this.dueAt = this.block;
  }

  /** Performs the check that is due. Returns the violation if two blocks of events took no time, or else null. */
  check(): ViolationDetail | null {
    const { world, checkedAt } = this;
    this.dueAt = world.events + this.block;
    this.checkedAt = world.now;
    if (world.now !== checkedAt) return null;
    const loop = this.recorder?.since === world.now ? this.loopIn(this.recorder) : null;
    this.recorder ??= new EventRateRecorder<T>(world);
    this.recorder.begin();
    return loop;
  }

  private loopIn(recorder: EventRateRecorder<T>): ViolationDetail | null {
    const { world } = this;
    const timer = recorder.busiestTimer();
    if (timer === undefined || timer.times < LOOP_SHARE * recorder.events) return null;
    const [node] = timer.nodes;
    // A program's one timer stands for all of its timers and immediates.
    if (node === undefined || world.machine(node).program !== null) return null;
    const protects = timer.subject === undefined ? undefined : world.system.propertyServedBy?.(timer.subject);
    return {
      ...(protects !== undefined && { protects }),
      node,
      message: `Timer loop: ${timer.description} again and again, and no virtual time passes.`,
      expected: 'a timer with a delay, or a higher eventsPerSecond if the loop does end',
      seen: `${timer.times} times in the last ${recorder.events} events, all at the same time`,
    };
  }
}
