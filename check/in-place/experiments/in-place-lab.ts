import { MILLISECOND, SECOND } from '../../../sim/index.ts';
import type { Micros } from '../../../sim/index.ts';
import { messageOf } from '../../../runner/host/command-error.ts';
import type { Snapshot, StepRequest } from '../../experiment/flow/step.ts';
import type { Actor, Call } from '../../experiment/lab/actor.ts';
import { LabError } from '../../experiment/lab/lab-error.ts';
import type { Lab, Sessions, Timeouts, WholeResponse } from '../../experiment/lab/lab.ts';
import type { Traffic } from '../../experiment/lab/traffic.ts';
import type { Stores, TableChange } from '../../experiment/state/stores.ts';
import type { RemoteAgent } from '../hub/agents.ts';
import type { Workspace } from '../hub/workspace.ts';
import { sendCopy } from './send-copy.ts';
import type { WatchedData } from './watched-data.ts';

/** The search must be quick. The confirmation of a finding must not mistake a slow service for a faulty one. */
const SEARCH: Timeouts = {
  hang: 3 * SECOND,
  lock: 8 * MILLISECOND,
  aftermath: 100 * MILLISECOND,
  lateWork: 300 * MILLISECOND,
};
const CONFIRMATION: Timeouts = {
  hang: 30 * SECOND,
  lock: 30 * MILLISECOND,
  aftermath: 500 * MILLISECOND,
  lateWork: 2 * SECOND,
};
/** A call to a server that does not show its locks counts as blocked after this time. */
const SLOW_CALL = 250 * MILLISECOND;
const START_WINDOW = 50 * MILLISECOND;
const RECOVERY = 20 * MILLISECOND;

/** Background work has ended after this silence. */
export const BACKGROUND_SILENCE = 40 * MILLISECOND;

/** The copies use the sessions that the test has opened. */
const TEST_SESSIONS: Sessions = { open: () => Promise.resolve(false), failedLoginOf: () => null, clear() {} };

/** What the labs of a run have learnt about its service. */
export interface ServiceTraits {
  /** Whether it needs the tests' own client address. Otherwise each experiment has a new one, and uses up nobody's rate limit. */
  needsClient: boolean;
  /** Whether a request has hung for the full timeout. Further ones need not. */
  hasHung: boolean;
  /** Whether a leak of pooled connections has been found. Each further one would cost several timeouts, so it is repaired at once. */
  hasLeaked: boolean;
}

/** Where the copies of requests go. */
export interface LabSetting {
  readonly workspace: Workspace;
  readonly data: WatchedData;
  readonly service: RemoteAgent;
  readonly copyPort: number;
  /** How long the test's own request took. */
  readonly duration: Micros;
  readonly token: string;
  readonly traits: ServiceTraits;
  /** Returns a number that no request of this run has had. */
  nextId(this: void): number;
}

/** A lab in real time, on an application in a process of the tests, while the response to one of their requests is held. */
export class InPlaceLab implements Lab {
  readonly sessions = TEST_SESSIONS;
  readonly hasSqlite = false;
  experiments = 0;
  isDown = false;
  /** Whether a finding is being confirmed, which takes more time for each experiment. */
  isConfirming = false;
  /** What has been blocked for the copies of requests. */
  readonly blocked = new Set<string>();
  /** When the last response has arrived. */
  private respondedAt: Micros = 0;
  private readonly setting: LabSetting;
  private readonly createdAt: Micros;
  private readonly unanswered = new Set<AbortController>();
  /** The request that has been sent since the last `await`. */
  private justSent: Actor | null = null;
  private beganAt: Micros = 0;
  private crash: string | null = null;
  /** The client address of the current experiment. */
  private client: string | null = null;
  /** Requests wait for the messages to the agent that precede them. */
  private prepared: Promise<unknown> = Promise.resolve();

  constructor(setting: LabSetting) {
    this.setting = setting;
    this.createdAt = this.now;
  }

  get now(): Micros {
    return this.setting.workspace.now;
  }

  get wallTime(): number {
    return Date.now();
  }

  get timeouts(): Timeouts {
    const usual = this.isConfirming ? CONFIRMATION : SEARCH;
    return {
      ...usual,
      hang: (this.setting.traits.hasHung ? SEARCH : usual).hang + 2 * this.setting.duration,
    };
  }

  get traffic(): Traffic {
    return this.setting.workspace.traffic;
  }

  get stores(): Stores {
    return this.setting.data.stores;
  }

  /** Whether the copies have made calls after their last response. */
  get hasWorkedLate(): boolean {
    const { actors } = this.setting.workspace;
    return (
      Math.max(this.traffic.backgroundAt, ...[...actors.values()].map(({ movedAt }) => movedAt)) >
      this.respondedAt
    );
  }

  /** Whether something other than the copies, such as the worker of a queue, has used Redis during the last experiment. */
  get hasRedisWorker(): boolean {
    return [...this.setting.workspace.connections].some(
      ({ opener, backgroundAt }) => opener.kind === 'redis' && backgroundAt > this.beganAt,
    );
  }

  /** Whether a state is that before the request whose response is held. */
  isCurrent(state: Snapshot): boolean {
    return state === this.setting.data.before;
  }

  async sleep(time: Micros): Promise<void> {
    await this.waitUntil(() => false, time);
  }

  waitUntil(isMet: () => boolean, timeout: Micros): Promise<boolean> {
    return this.setting.workspace.waitUntil(isMet, timeout);
  }

  /** It is enough that a token with a time in whole seconds differs. */
  async separateRuns(): Promise<void> {
    if (this.isConfirming) await this.sleep(SECOND + MILLISECOND - ((this.wallTime * MILLISECOND) % SECOND));
  }

  /** Background work, such as a job that a copy has queued, must end before the data are compared and restored. */
  async read(): Promise<Snapshot> {
    if (this.traffic.backgroundAt > this.createdAt)
      await this.setting.workspace.waitUntilQuiet(BACKGROUND_SILENCE, SECOND);
    return this.retryAfterCut('read', () => this.stores.read());
  }

  restore(snapshot: Snapshot): Promise<Snapshot> {
    return this.retryAfterCut('restored', () => this.stores.restore(snapshot));
  }

  changes(before: Snapshot, after: Snapshot): readonly TableChange[] {
    return this.stores.changes(before, after);
  }

  beginExperiment(): void {
    const { workspace, nextId } = this.setting;
    this.repairLeaks();
    this.traffic.clear();
    this.experiments += 1;
    this.beganAt = this.now;
    workspace.actors.clear();
    const number = nextId();
    const address = `127.${1 + ((number >> 14) % 127)}.${(number >> 7) % 128}.${1 + (number % 128)}`;
    this.client = this.setting.traits.needsClient ? null : address;
  }

  /** @throws {LabError} if the service's process has ended */
  send(
    actor: Actor,
    request: StepRequest,
    _instance: number,
    receive: (response: WholeResponse) => void,
  ): () => void {
    const { workspace, service, copyPort, token, traits, nextId } = this.setting;
    if (service.hasEnded) throw new LabError('the process of the tests has ended during the experiments');
    if (traits.hasLeaked) this.repairLeaks();
    const id = nextId();
    const abort = new AbortController();
    workspace.actors.set(id, actor);
    this.unanswered.add(abort);
    if (this.justSent !== null) void this.startTogether([this.justSent, actor]);
    this.justSent = actor;
    queueMicrotask(() => (this.justSent = null));
    void this.prepared
      .then(() => sendCopy(copyPort, request, { token, request: id, client: this.client }, abort.signal))
      .then((response) => {
        this.unanswered.delete(abort);
        receive(response);
        this.respondedAt = this.now;
        workspace.notify();
      });
    return () => {
      traits.hasHung ||= this.isConfirming;
      abort.abort();
    };
  }

  async isBlocked(call: Call): Promise<boolean> {
    const { workspace, data } = this.setting;
    if (call.server === 'redis' || call.server === 'mongodb')
      return !(await workspace.waitUntil(() => call.result !== null, SLOW_CALL));
    const waits = await Promise.all(
      data.copies.filter(({ kind }) => kind === call.server).map((copy) => copy.hasLockWait()),
    );
    return waits.includes(true) && call.result === null;
  }

  findSources(isOn: boolean): void {
    if (this.isConfirming) this.prepared = this.setting.service.call('findSources', isOn);
  }

  /** There is no trace. */
  note(): void {}

  /** An error would have ended the service. Its clients see what they would have seen, but the process goes on. */
  crashed(message: string): void {
    this.crash ??= message;
    this.isDown = true;
    for (const abort of this.unanswered) abort.abort();
  }

  takeCrash(): string | null {
    const { crash } = this;
    this.crash = null;
    return crash;
  }

  waitUntilReady(): Promise<void> {
    return this.restart();
  }

  /** Breaks the connections on which copies have left a transaction open, as the end of the process would. */
  async restart(): Promise<void> {
    const { workspace, service } = this.setting;
    for (const connection of workspace.connections)
      if (connection.opener.isPooled && connection.isBusy) connection.gate.cut();
    await this.sleep(RECOVERY);
    await service.call('releaseConnections');
    await workspace.waitUntilQuiet(RECOVERY, SEARCH.lateWork);
    this.crash = null;
    this.isDown = false;
  }

  /** The process cannot be restarted. */
  retryAfterRestart<T>(_state: Snapshot, attempt: () => Promise<T>): Promise<T> {
    return attempt();
  }

  /** The next experiment comes from another client address anyway, if the service allows that. */
  escapeRateLimit(): Promise<void> {
    return Promise.resolve();
  }

  /** Ends the experiments, and waits until the copies have stopped working. */
  async finish(): Promise<void> {
    const { workspace, service } = this.setting;
    for (const abort of this.unanswered) abort.abort();
    for (const actor of workspace.actors.values())
      this.traffic.resume(Object.assign(actor, { pauseAfter: null, fault: null }));
    if (!(await workspace.waitUntilQuiet(BACKGROUND_SILENCE, SECOND))) await this.restart();
    await service.call('releaseConnections');
    workspace.actors.clear();
    this.traffic.clear();
  }

  private repairLeaks(): void {
    if (this.traffic.calls.some(({ fault }) => fault !== null))
      this.prepared = this.setting.service.call('releaseConnections');
  }

  /** In real time, one of two requests that are sent at once may get far ahead. So their first calls wait for each other. */
  private async startTogether(actors: readonly Actor[]): Promise<void> {
    const { workspace, duration } = this.setting;
    const hasArrived = (actor: Actor): boolean =>
      actor.status !== null ||
      actor.isHeld ||
      [...workspace.connections].some(({ lastActor }) => lastActor === actor);
    // The trial releases its paused requests as soon as it waits for their responses.
    await this.prepared;
    for (const actor of actors) actor.isPaused = true;
    await this.waitUntil(() => actors.every(hasArrived), START_WINDOW + duration);
    for (const actor of actors) this.traffic.resume(actor);
  }

  /** Only a lock that the service holds keeps the data from being read or restored twice in a row. */
  private async retryAfterCut(done: string, work: () => Promise<Snapshot>): Promise<Snapshot> {
    try {
      return await work().catch(() => this.restart().then(work));
    } catch (error) {
      throw new LabError(`the data cannot be ${done}: ${messageOf(error)}`);
    }
  }
}
