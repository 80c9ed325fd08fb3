import { MILLISECOND, SECOND } from '../../../sim/index.ts';
import type { Micros } from '../../../sim/index.ts';
import { NO_RESPONSE, statusOf } from '../flow/step.ts';
import type { Snapshot, StepRequest } from '../flow/step.ts';
import type { TableChange } from '../state/stores.ts';
import { Actor } from './actor.ts';
import type { ActorName, Call } from './actor.ts';
import { sendRequest } from './simulated/http-client.ts';
import type { WholeResponse } from './simulated/http-client.ts';
import type { Lab } from './simulated/simulated-lab.ts';

/** A request without a response for this long hangs. */
const HANG_TIMEOUT = 30 * SECOND;
/** A server replies within this time, unless the call waits for a lock. */
const LOCK_WAIT = 20 * MILLISECOND;
/** A request may commit after its response, or go on working, for this long. */
const MAX_AFTERMATH = 5 * SECOND;

/** How long a request takes, in microseconds of virtual time. */
export interface Timing {
  /** It makes no call for at most this long while it works. */
  readonly silence: Micros;
  /** Its effects are complete this long after its last call. */
  readonly aftermath: Micros;
}

/** What has come of an experiment. */
export interface Outcome {
  readonly statuses: Partial<Readonly<Record<ActorName, number>>>;
  readonly changes: readonly TableChange[];
  readonly calls: readonly Call[];
  /** The error with which the service has exited; null if it has not. */
  readonly crash: string | null;
  readonly hasOpenTransaction: boolean;
  /** Whether the service has been restarted since the data were restored. */
  readonly wasRestarted: boolean;
}

/** One experiment: requests that are sent from a known state. */
export class Trial {
  /** The data when the outcome was last taken. */
  state: Snapshot;
  private readonly lab: Lab;
  private readonly base: Snapshot;
  private readonly timing: Timing;
  private readonly actors = new Map<Actor, () => void>();
  private wasRestarted = false;

  /** `base`: the current data. */
  constructor(lab: Lab, base: Snapshot, timing: Timing) {
    this.lab = lab;
    this.base = base;
    this.state = base;
    this.timing = timing;
    lab.traffic.calls = [];
    lab.webhooks.length = 0;
    lab.experiments += 1;
  }

  /** Restores the data first. `title`: for the trace. `requests`: those that need their sessions. */
  static async from(
    lab: Lab,
    state: Snapshot,
    timing: Timing,
    title: string,
    requests: readonly StepRequest[],
  ): Promise<Trial> {
    if (lab.services.isDown) await lab.waitUntilReady();
    let base = await lab.restore(state);
    if (await lab.sessions.open(lab.scheduler, requests)) base = await lab.restore(state);
    lab.note(`restores the data, and tries ${title}`);
    return new Trial(lab, base, timing);
  }

  /** Sends a request. `instance`: 2 for the second instance of the service. */
  send(
    name: ActorName,
    request: StepRequest,
    instance = 1,
    receive?: (response: WholeResponse) => void,
  ): Actor {
    const { scheduler, services, sessions, traffic, now } = this.lab;
    const actor = new Actor(name, now);
    const endpoint = services.endpoint(scheduler, request.host, instance);
    traffic.causes.current = { actor, sender: null, stack: [] };
    const close = sendRequest(scheduler.program.kernel, endpoint, sessions.apply(request), (response) => {
      actor.status ??= statusOf(response.status, response.body);
      actor.body = response.body;
      actor.recordActivity(this.lab.now);
      receive?.(response);
      scheduler.notify();
    });
    traffic.causes.current = null;
    this.actors.set(actor, close);
    return actor;
  }

  /** Lets a request run until it is held, has finished, or waits for the other one. */
  async advance(
    actor: Actor,
  ): Promise<'held' | 'finished' | 'blocked in a server' | 'blocked in the service'> {
    const { lab, timing } = this;
    const end = lab.now + HANG_TIMEOUT;
    for (;;) {
      const { pending } = actor;
      const wait =
        pending !== undefined ? LOCK_WAIT : actor.status === null ? timing.silence : timing.aftermath;
      const left = Math.min(actor.movedAt + wait, end) - lab.now;
      if (actor.isHeld) return 'held';
      if (left <= 0 && pending !== undefined) pending.wasBlocked = true;
      if (left <= 0)
        return pending !== undefined
          ? 'blocked in a server'
          : actor.status === null
            ? 'blocked in the service'
            : 'finished';
      const { status } = actor;
      await lab.scheduler.waitUntil(() => actor.isHeld || actor.status !== status, left);
    }
  }

  /** Lets all requests run to their end. */
  async finish(aftermath = this.timing.aftermath): Promise<void> {
    const { lab } = this;
    const actors = [...this.actors.keys()].filter(({ isOver }) => !isOver);
    for (const actor of actors) {
      actor.pauseAfter = null;
      if (actor.isPaused) lab.traffic.resume(actor);
    }
    await lab.scheduler.waitUntil(() => actors.every(({ status }) => status !== null), HANG_TIMEOUT);
    for (const actor of actors.filter(({ status }) => status === null)) {
      actor.status = NO_RESPONSE;
      this.actors.get(actor)?.();
    }
    const end = lab.now + aftermath + MAX_AFTERMATH;
    const quietAt = (): Micros =>
      (lab.traffic.hasTransaction(actors) ? lab.now : Math.max(...actors.map(({ movedAt }) => movedAt))) +
      aftermath;
    while (lab.now < Math.min(end, quietAt())) await lab.scheduler.sleep(quietAt() - lab.now);
  }

  /** Finishes the requests, restarts a service that is down or stuck, and reads the data. */
  async outcome(aftermath?: Micros): Promise<Outcome> {
    const { lab } = this;
    await this.finish(aftermath);
    const actors = [...this.actors.keys()];
    const current = actors.filter(({ isOver }) => !isOver);
    const hasOpenTransaction = lab.traffic.hasTransaction(current);
    const crash = lab.services.takeCrash();
    const isStuck = hasOpenTransaction || current.some(({ status }) => status === NO_RESPONSE);
    const wasKilled = current.some(({ calls }) => calls.some(({ fault }) => fault === 'kill-after'));
    for (const actor of actors) actor.isOver = true;
    if (isStuck) await lab.services.killAll(lab.scheduler);
    if (isStuck || wasKilled || crash !== null || lab.services.isDown) {
      this.wasRestarted = true;
      await lab.waitUntilReady();
    }
    this.state = await lab.read();
    return {
      statuses: Object.fromEntries(actors.map(({ name, status }) => [name, status])),
      changes: lab.stores.changes(this.base, this.state),
      calls: [...lab.traffic.calls],
      crash,
      hasOpenTransaction,
      wasRestarted: this.wasRestarted,
    };
  }
}
