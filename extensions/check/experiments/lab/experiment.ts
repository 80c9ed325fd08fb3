import type { Micros } from '../../../../sim/index.ts';
import { NO_RESPONSE, statusOf } from '../flow/step.ts';
import type { Snapshot, StepRequest } from '../flow/step.ts';
import type { TableChange } from '../state/stores.ts';
import { Actor } from './actor.ts';
import type { ActorName, Call } from './actor.ts';
import type { DeclaredViolation } from './declared-violation.ts';
import type { Crash, Lab, WholeResponse } from './lab.ts';

/** The pauses in a request's work, in microseconds, which tell an experiment how long to wait for it. */
export interface Timing {
  /** The longest interval without a call while the request is still working. */
  readonly silence: Micros;
  /** The time after the request's last call by which its effects are complete. */
  readonly aftermath: Micros;
}

/** The result of an experiment: the responses, the changes to the data, and the calls. */
export interface Outcome {
  readonly statuses: Partial<Readonly<Record<ActorName, number>>>;
  /** The bodies of the responses. */
  readonly bodies: Partial<Readonly<Record<ActorName, string>>>;
  /** The targets of the responses that are redirects. */
  readonly locations?: Partial<Readonly<Record<ActorName, string>>>;
  /** What the service's clock showed before the first request, and after the data were read, in milliseconds since 1970. */
  readonly startedAt: number;
  readonly endedAt: number;
  readonly changes: readonly TableChange[];
  readonly calls: readonly Call[];
  /** How the service has exited; null if it has not. */
  readonly crash: Crash | null;
  readonly violations: readonly DeclaredViolation[];
  readonly hasOpenTransaction: boolean;
  /** Whether the service has been restarted since the data were restored. */
  readonly wasRestarted: boolean;
}

/** Whether the service has crashed in an experiment, or has violated a property that held at its start. */
export function isFailure({ crash, violations }: Pick<Outcome, 'crash' | 'violations'>): boolean {
  return crash !== null || violations.some(({ doubt }) => doubt !== 'before');
}

/** One experiment: requests that are sent from a known state. */
export class Experiment {
  /** The snapshot that the last call of {@link outcome} took. */
  state: Snapshot;
  private readonly lab: Lab;
  private readonly base: Snapshot;
  private readonly timing: Timing;
  private readonly actors = new Map<Actor, () => void>();
  private readonly startedAt: number;
  private wasRestarted = false;

  /** Begins an experiment on the current data, of which `base` is a snapshot. */
  constructor(lab: Lab, base: Snapshot, timing: Timing) {
    this.lab = lab;
    this.base = base;
    this.state = base;
    this.timing = timing;
    this.startedAt = lab.wallTime;
    lab.beginExperiment(base);
  }

  /**
   * Restores `state`, opens the sessions that `requests` need, and begins an experiment. `title` describes it
   * in the trace.
   */
  static async from(
    lab: Lab,
    state: Snapshot,
    timing: Timing,
    title: string,
    requests: readonly StepRequest[],
  ): Promise<Experiment> {
    if (lab.isDown) await lab.waitUntilReady();
    let base = await lab.restore(state);
    if (await lab.sessions.open(requests)) base = await lab.restore(state);
    lab.note(`restores the data, and tries ${title}`);
    return new Experiment(lab, base, timing);
  }

  /** Sends a request. `instance` is 1, or 2 for the second instance of the service. */
  send(
    name: ActorName,
    request: StepRequest,
    instance = 1,
    receive?: (response: WholeResponse) => void,
  ): Actor {
    const actor = new Actor(name, this.lab.now);
    this.lab.traffic.actors.push(actor);
    const close = this.lab.send(actor, request, instance, (response) => {
      const location = locationOf(response);
      actor.status ??= statusOf(response.status, response.body, location);
      actor.body = response.body;
      if (location !== undefined && response.status >= 300) actor.location = location;
      actor.recordActivity(this.lab.now);
      receive?.(response);
    });
    this.actors.set(actor, close);
    return actor;
  }

  /** Lets a request run until it is held, has finished, or waits for the other one. */
  async advance(
    actor: Actor,
  ): Promise<'held' | 'finished' | 'blocked in a server' | 'blocked in the service'> {
    const { lab, timing } = this;
    const end = lab.now + lab.timeouts.hang;
    for (;;) {
      const { pending } = actor;
      const wait =
        pending !== undefined
          ? lab.timeouts.lock
          : actor.status === null
            ? timing.silence
            : Math.min(timing.aftermath, lab.timeouts.aftermath);
      const left = Math.min(actor.movedAt + wait, end) - lab.now;
      if (actor.isHeld) return 'held';
      if (left <= 0 && pending === undefined) {
        if (actor.status !== null) return 'finished';
        if (lab.now >= end || !(await lab.isSlow(actor, timing.silence))) return 'blocked in the service';
        actor.movedAt = lab.now;
        continue;
      }
      if (left <= 0 && pending !== undefined) {
        if (lab.now >= end || (await lab.isBlocked(pending))) {
          pending.wasBlocked = true;
          return 'blocked in a server';
        }
        actor.movedAt = lab.now;
        continue;
      }
      const { status } = actor;
      const hasChanged = (): boolean => actor.isHeld || actor.status !== status;
      if (status === null || pending !== undefined) await lab.waitUntil(hasChanged, left);
      else if (await lab.waitUnlessIdle([actor], hasChanged, left)) return 'finished';
    }
  }

  /**
   * Lets all requests run to their end. If `silence` is given, it is waited for even when the requests are idle, since
   * other parts of the service may complete their work.
   */
  async finish(silence?: Micros): Promise<void> {
    const { lab } = this;
    const aftermath = Math.min(silence ?? this.timing.aftermath, lab.timeouts.aftermath);
    const actors = [...this.actors.keys()].filter(({ isOver }) => !isOver);
    for (const actor of actors) {
      actor.pauseAfter = null;
      if (actor.isPaused) lab.traffic.resume(actor);
    }
    await lab.waitUnlessIdle(actors, () => actors.every(({ status }) => status !== null), lab.timeouts.hang);
    for (const actor of actors.filter(({ status }) => status === null)) {
      actor.status = NO_RESPONSE;
      this.actors.get(actor)?.();
    }
    const end = lab.now + aftermath + lab.timeouts.lateWork;
    const quietAt = (): Micros =>
      (lab.traffic.hasTransaction(actors) ? lab.now : Math.max(...actors.map(({ movedAt }) => movedAt))) +
      aftermath;
    while (lab.now < Math.min(end, quietAt())) {
      if (silence !== undefined) await lab.sleep(quietAt() - lab.now);
      else if (await lab.waitUnlessIdle(actors, () => false, quietAt() - lab.now)) break;
    }
  }

  /** Finishes the requests, restarts a service that is down or stuck, and reads the data. */
  async outcome(aftermath?: Micros): Promise<Outcome> {
    const { lab } = this;
    await this.finish(aftermath);
    const actors = [...this.actors.keys()];
    const current = actors.filter(({ isOver }) => !isOver);
    const holdsConnection = lab.traffic.hasTransaction(current);
    const crash = lab.takeCrash();
    const isStuck = holdsConnection || current.some(({ status }) => status === NO_RESPONSE);
    const wasKilled = current.some(({ calls }) => calls.some(({ fault }) => fault === 'kill-after'));
    const hasOpenTransaction =
      holdsConnection || (!wasKilled && crash === null && current.some(leavesSessionOpen));
    for (const actor of actors) actor.isOver = true;
    if (isStuck || wasKilled || crash !== null || lab.isDown) {
      this.wasRestarted = true;
      await (isStuck ? lab.restart() : lab.waitUntilReady());
    }
    this.state = await lab.read();
    return {
      statuses: Object.fromEntries(actors.map(({ name, status }) => [name, status])),
      bodies: Object.fromEntries(actors.map(({ name, body }) => [name, body])),
      locations: Object.fromEntries(
        actors.flatMap(({ name, location }) => (location === undefined ? [] : [[name, location]])),
      ),
      startedAt: this.startedAt,
      endedAt: lab.wallTime,
      changes: lab.changes(this.base, this.state),
      calls: lab.traffic.calls.map((call) => lab.stores.resolve(call)),
      crash,
      violations: lab.violations ?? [],
      hasOpenTransaction,
      wasRestarted: this.wasRestarted,
    };
  }
}

/** Returns the header `location` of a response. */
export function locationOf({ headers }: WholeResponse): string | undefined {
  return headers.find((_, at) => at % 2 === 1 && headers[at - 1]?.toLowerCase() === 'location');
}

/** Whether a request has left a transaction of MongoDB open. That belongs to no connection, and an error aborts it. */
function leavesSessionOpen({ calls }: Actor): boolean {
  const last = calls.findLast(
    ({ server, isInTransaction, ends }) => server === 'mongodb' && (isInTransaction || ends !== undefined),
  );
  return last !== undefined && last.ends === undefined && !last.isError;
}
