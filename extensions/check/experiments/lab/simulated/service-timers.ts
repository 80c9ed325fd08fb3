import { MINUTE, SECOND } from '../../../../../sim/index.ts';
import type { Micros } from '../../../../../sim/index.ts';
import { Timeout } from '../../../../programs/node/timers/timers.ts';
import { originOf } from '../../../../programs/runtime/origins.ts';
import { installStackTraces } from '../../../../programs/runtime/patches/stack-traces.ts';
import type { RunningProgram } from '../../../../programs/runtime/running-program.ts';
import type { Actor } from '../actor.ts';
import type { Claim } from '../../../../../sim/checks/property/claim.ts';
import { leftOut } from '../gap.ts';
import type { PendingTimer } from '../lab.ts';
import type { Causes } from './causes.ts';
import type { Scheduler } from './scheduler.ts';
import type { Services } from './services.ts';

/** The longest wait for timers. It includes a timer of ten minutes, which may fire a little late. */
const MAX_WAIT = 10 * MINUTE + SECOND;
/** The number of times that a wait is extended for new timers. A job that polls sets one after the other without end. */
const MAX_ROUNDS = 16;
/** The time for the work that a timer starts. */
const TIMER_WORK = 2 * SECOND;

interface ServiceTimer {
  readonly timeout: Timeout;
  /** The time until it fires. */
  readonly left: Micros;
  /** The request that has caused it, if any. */
  readonly actor: Actor | undefined;
  /** The line of the project's code that has set it, or null if a package has. */
  readonly place: string | null;
}

/** The pending timers of the user's programs, which decide how long a failure can still come. */
export class ServiceTimers {
  /** The timers that requests have set, and that are too long to wait for, by their file. */
  readonly gaps = new Map<string, Claim>();
  private readonly services: Services;
  private readonly causes: Causes;
  private readonly scheduler: () => Scheduler;
  private readonly places = new WeakMap<Timeout, string | null>();

  constructor(services: Services, causes: Causes, scheduler: () => Scheduler) {
    this.services = services;
    this.causes = causes;
    this.scheduler = scheduler;
  }

  /** Returns the timers of the project's code that concern an experiment with these requests. */
  after(actors: readonly Actor[]): readonly PendingTimer[] {
    return this.scan().flatMap(({ timeout, actor, place }) => {
      const isOfRequest = actor !== undefined && actors.includes(actor);
      const isBackground = actor === undefined || timeout._repeat !== null;
      return place !== null && (isOfRequest || isBackground) ? { place, isOfRequest } : [];
    });
  }

  /**
   * Waits for `minimum`, and until each pending timer has fired once. It then waits for those that the project's code has
   * set meanwhile, unless `minimum` is 0 and no request has caused them.
   */
  async wait(minimum: Micros): Promise<void> {
    const scheduler = this.scheduler();
    const end = scheduler.now + MAX_WAIT;
    const awaited = new Set<Timeout>();
    const isWanted = ({ place, actor }: ServiceTimer, round: number): boolean =>
      round === 0 ? minimum > 0 || place !== null : place !== null && (minimum > 0 || actor !== undefined);
    for (let round = 0; round < MAX_ROUNDS; round += 1) {
      const timers = this.scan().filter(
        (each) => isWanted(each, round) && !awaited.has(each.timeout) && scheduler.now + each.left <= end,
      );
      if (round > 0 && timers.length === 0) return;
      for (const { timeout } of timers) awaited.add(timeout);
      const longest = timers.reduce((most, { left }) => Math.max(most, left), 0);
      await scheduler.sleep(Math.max(longest + TIMER_WORK, round === 0 ? minimum : 0));
    }
  }

  /** Returns the timers that a wait can reach, and records the gaps for the others. */
  private scan(): readonly ServiceTimer[] {
    const all = [...this.services.programs.values()]
      .flatMap((program) => [program, ...program.childProcesses.all.map((child) => child.program)])
      .flatMap((program) => (program.hasTerminated ? [] : this.timersOf(program)));
    for (const { timeout, left, actor, place } of all) {
      if (left <= MAX_WAIT || actor === undefined || place === null || timeout._repeat !== null) continue;
      // A program that lets its process exit without a timer, as for the expiry of a cache, does not rely on it.
      if (!timeout.hasRef()) continue;
      const name = `timers in ${place.replace(/:\d+:\d+$/, '')}`;
      const text = `a request sets a timer at ${place} for more than ten minutes, which Lockstep does not wait for`;
      this.gaps.set(name, leftOut(text, name));
    }
    return all.filter(({ left }) => left <= MAX_WAIT);
  }

  private timersOf(program: RunningProgram): readonly ServiceTimer[] {
    const { now } = this.scheduler().program.kernel;
    return program.kernel.timers.pending.flatMap(({ owner, due, callback }) =>
      owner instanceof Timeout && callback !== null
        ? {
            timeout: owner,
            left: due - now,
            actor: this.causes.ofTimer(callback)?.actor,
            place: this.places.getOrInsertComputed(owner, () => this.ownPlaceOf(program, owner)),
          }
        : [],
    );
  }

  private ownPlaceOf({ sourceLocations }: RunningProgram, timeout: Timeout): string | null {
    const origin = originOf(timeout);
    if (origin === undefined || sourceLocations === null) return null;
    // A stack is formatted when it is first read, and the script's own format would drop the frames of the service.
    installStackTraces(null);
    const [place] = sourceLocations.locationsIn(origin);
    installStackTraces(this.scheduler().program);
    return place === undefined || place.includes('node_modules') ? null : place;
  }
}
