import { MILLISECOND, SECOND } from '../../../../sim/index.ts';
import type { Micros } from '../../../../sim/index.ts';
import { messageOf } from '../../../../runner/host/command-error.ts';
import type { Snapshot, StepRequest } from '../../experiments/flow/step.ts';
import type { Actor, Call } from '../../experiments/lab/actor.ts';
import { InconclusiveExperiment, LabError } from '../../experiments/lab/lab-error.ts';
import type { Crash, Lab, Sessions, Timeouts, WholeResponse } from '../../experiments/lab/lab.ts';
import type { Traffic } from '../../experiments/lab/traffic.ts';
import type { Stores, TableChange } from '../../experiments/state/stores.ts';
import type { RemoteAgent } from '../hub/agents.ts';
import type { Workspace } from '../hub/workspace.ts';
import { isMakingProgress, waitUnlessIdle } from './idle-requests.ts';
import { sendCopy } from './send-copy.ts';
import { FAILED_STATEMENT, inSharedTransaction } from './shared-transaction.ts';
import type { WatchedData } from './watched-data.ts';

/**
 * The timeouts of the search are short, for speed. Those of a confirmation are long, so that a slow service is not
 * mistaken for a faulty one.
 */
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
/** A request that has no response and no work left hangs after this silence, in the search and in a confirmation. */
const STALL = 150 * MILLISECOND;
const CONFIRMED_STALL = SECOND;
const START_WINDOW = 50 * MILLISECOND;
const MAX_TIMER_WAITS = 2;
const RECOVERY = 20 * MILLISECOND;
const ABORTED = inSharedTransaction(FAILED_STATEMENT);

/** Background work has ended after this silence. */
export const BACKGROUND_SILENCE = 40 * MILLISECOND;

/** Copies reuse the login sessions of the test, so no session is ever opened or cleared. */
const TEST_SESSIONS: Sessions = { open: () => Promise.resolve(false), failedLoginOf: () => null, clear() {} };

/** The facts about the service that the labs of a run have discovered so far. */
export interface ServiceTraits {
  /**
   * Whether the service requires the tests' own client address. Otherwise each experiment uses a new address, which
   * avoids rate limits.
   */
  needsClient: boolean;
  /** Whether a request has hung for the full confirmation timeout. Later confirmations then use the shorter one. */
  hasHung: boolean;
  /** Whether a leak of pooled connections has been found. Each further one would cost several timeouts, so it is repaired at once. */
  hasLeaked: boolean;
  /** Whether the replay of a request has been accompanied by calls that it has not made itself, such as those of a job. */
  hasBackgroundWork: boolean;
}

/** The service that receives the copies of one request, and the data that they use. */
export interface InPlaceLabOptions {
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

/**
 * A lab in real time, on an application in a process of the tests, while the response to one of their
 * requests is held.
 *
 * A *copy* is here a request that an experiment sends; only `data.copies` are databases. `RequestWatcher`
 * saves a checkpoint, creates a lab for that one response, and calls `finish` before it restores the
 * checkpoint. What later labs need to know belongs in `traits`.
 */
export class InPlaceLab implements Lab {
  readonly sessions = TEST_SESSIONS;
  readonly hasSqlite = false;
  /** The wall time before the first experiment. All recorded requests and snapshots are older. */
  readonly openedAt = Date.now();
  experiments = 0;
  /** It is true from `crashed` until `restart`, although the process keeps running. */
  isDown = false;
  /**
   * Whether a finding is being confirmed, which takes more time for each experiment. `Confirmations` sets and
   * clears it.
   */
  isConfirming = false;
  /** Descriptions of the effects that have been blocked for the copies of requests. */
  readonly blocked = new Set<string>();
  /** The time at which the last response arrived. */
  private respondedAt: Micros = 0;
  private readonly options: InPlaceLabOptions;
  private readonly pendingRequests = new Set<AbortController>();
  /** How often each request has been silent for longer than usual. */
  private readonly waits = new WeakMap<Actor, number>();
  /** The request that has been sent since the last `await`. */
  private justSent: Actor | null = null;
  /** The start of the current experiment or, before the first one, of the lab. */
  private beganAt: Micros;
  /** Whether background work was seen before `beganAt`. Experiments with an injected fault do not count. */
  private hadBackgroundWork = false;
  private crash: Crash | null = null;
  /** The client address of the current experiment, or null for that of the tests. */
  private client: string | null = null;
  /** The last pending message to the agent. A request is not sent until the agent has handled it. */
  private prepared: Promise<unknown> = Promise.resolve();

  constructor(options: InPlaceLabOptions) {
    this.options = options;
    this.beganAt = this.now;
  }

  get now(): Micros {
    return this.options.workspace.now;
  }

  get wallTime(): number {
    return Date.now();
  }

  get timeouts(): Timeouts {
    const usual = this.isConfirming ? CONFIRMATION : SEARCH;
    return {
      ...usual,
      hang: (this.options.traits.hasHung ? SEARCH : usual).hang + 2 * this.options.duration,
    };
  }

  /** The search never waits for another second, so a confirmation has to refute the false findings that result. */
  get separatesRuns(): Lab['separatesRuns'] {
    return this.isConfirming ? 'if needed' : 'never';
  }

  /** Whether calls that no copy has caused, such as those of a job, have been seen in this lab. */
  get hasSeenBackgroundWork(): boolean {
    return this.hadBackgroundWork || this.traffic.backgroundAt > this.beganAt;
  }

  /** Whether the agent sees all work for the copies, because neither a native client nor a background job takes part. */
  get seesAllWork(): boolean {
    const { workspace, traits } = this.options;
    return !workspace.hasNativeClient && !traits.hasBackgroundWork && !this.hasSeenBackgroundWork;
  }

  /** Whether the copies run in a transaction of the tests. */
  get sharesTransaction(): boolean {
    return this.options.data.shared !== null;
  }

  /** Whether a transaction is open in which the copies do not run. Between experiments, it is that of another test. */
  get hasOtherTransaction(): boolean {
    const open = [...this.options.workspace.connections].filter(({ transaction }) => transaction !== null);
    return open.length > (this.sharesTransaction ? 1 : 0);
  }

  /** Whether the service's process has ended, so that no further experiment can run. */
  get hasEnded(): boolean {
    return this.options.service.hasEnded;
  }

  get traffic(): Traffic {
    return this.options.workspace.traffic;
  }

  get stores(): Stores {
    return this.options.data.stores;
  }

  /** Whether the copies have made calls after their last response. */
  get hasWorkedLate(): boolean {
    const { actors } = this.options.workspace;
    return (
      Math.max(this.traffic.backgroundAt, ...[...actors.values()].map(({ movedAt }) => movedAt)) >
      this.respondedAt
    );
  }

  /** Whether something other than the copies, such as a queue's worker, has used a table of Redis in the last experiment. */
  isUsedByWorker(table: string): boolean {
    return this.options.workspace.connections.values().some((each) => each.backgroundTables.has(table));
  }

  /** Whether a snapshot is the state from just before the request whose response is being held. */
  isCurrent(state: Snapshot): boolean {
    return state === this.options.data.before;
  }

  async sleep(time: Micros): Promise<void> {
    await this.waitUntil(() => false, time);
  }

  waitUntil(isMet: () => boolean, timeout: Micros): Promise<boolean> {
    return this.options.workspace.waitUntil(isMet, timeout);
  }

  waitUnlessIdle(actors: readonly Actor[], isMet: () => boolean, timeout: Micros): Promise<boolean> {
    const { workspace, service, duration } = this.options;
    const stall = (this.isConfirming ? CONFIRMED_STALL : STALL) + 2 * duration;
    const isObservable = (): boolean => this.seesAllWork;
    return waitUnlessIdle(
      { workspace, service, actors, stall, grace: this.timeouts.lateWork, isObservable },
      isMet,
      timeout,
    );
  }

  async leaveSecond(time: number): Promise<void> {
    const next = (Math.floor(time / 1000) + 1) * 1000;
    while (this.wallTime < next) await this.sleep((next - this.wallTime) * MILLISECOND);
  }

  /** Reads the data after background work, such as a job that a copy has queued, has ended. */
  async read(): Promise<Snapshot> {
    if (this.hasSeenBackgroundWork) await this.options.workspace.waitUntilQuiet(BACKGROUND_SILENCE, SECOND);
    const { data, workspace } = this.options;
    let obstacle = data.obstacleOf(this.traffic.calls);
    const snapshot = await this.retryAfterCut('read', async () => {
      if ((await data.shared?.isAborted()) === true) {
        obstacle ??= ABORTED;
        // The statements that the client has queued must fail too, or they would change the data after the rollback.
        await workspace.waitUntilQuiet(BACKGROUND_SILENCE, SECOND);
      }
      if (obstacle !== null) await data.shared?.rollBack();
      return this.stores.read();
    });
    if (obstacle === ABORTED) throw new InconclusiveExperiment(obstacle);
    if (obstacle !== null) throw new LabError(obstacle);
    return snapshot;
  }

  async restore(snapshot: Snapshot): Promise<Snapshot> {
    await this.prepared;
    return this.retryAfterCut('restored', () => this.options.data.restore(snapshot));
  }

  changes(before: Snapshot, after: Snapshot): readonly TableChange[] {
    return this.stores.changes(before, after);
  }

  /** The first two steps inspect the previous experiment, so they precede the reset of its calls and time. */
  beginExperiment(): void {
    const { workspace, nextId } = this.options;
    // After a fault, a driver may send a request's statement from the context in which it has reconnected.
    if (!this.hasInjectedFault) this.hadBackgroundWork = this.hasSeenBackgroundWork;
    this.repairLeaks();
    workspace.resetFiles();
    this.traffic.clear();
    this.experiments += 1;
    this.beganAt = this.now;
    workspace.actors.clear();
    for (const { backgroundTables } of workspace.connections) backgroundTables.clear();
    const number = nextId();
    const address = `127.${1 + ((number >> 14) % 127)}.${(number >> 7) % 128}.${1 + (number % 128)}`;
    this.client = this.options.traits.needsClient ? null : address;
  }

  /** @throws {LabError} if the service's process has ended */
  send(
    actor: Actor,
    request: StepRequest,
    _instance: number,
    receive: (response: WholeResponse) => void,
  ): () => void {
    const { workspace, service, copyPort, token, traits, nextId } = this.options;
    if (service.hasEnded) throw new LabError('the process of the tests has ended during the experiments');
    if (traits.hasLeaked) this.repairLeaks();
    const id = nextId();
    const abort = new AbortController();
    workspace.actors.set(id, actor);
    this.pendingRequests.add(abort);
    if (this.justSent !== null) void this.startTogether([this.justSent, actor]);
    this.justSent = actor;
    queueMicrotask(() => (this.justSent = null));
    void this.prepared
      .then(() =>
        sendCopy(
          workspace.view.connect({ host: '127.0.0.1', port: copyPort }),
          request,
          { token, request: id, client: this.client },
          abort.signal,
        ),
      )
      .then((response) => {
        this.pendingRequests.delete(abort);
        receive(response);
        this.respondedAt = this.now;
        workspace.notify();
      });
    return () => {
      traits.hasHung ||= this.isConfirming && this.now - actor.movedAt > SEARCH.hang;
      abort.abort();
    };
  }

  async isBlocked(call: Call): Promise<boolean> {
    const { workspace, data } = this.options;
    if (call.server === 'redis' || call.server === 'mongodb')
      return !(await workspace.waitUntil(() => call.result !== null, SLOW_CALL));
    const waits = await Promise.all(
      data.copies.filter(({ kind }) => kind === call.server).map((copy) => copy.hasLockWait()),
    );
    return waits.includes(true) && call.result === null;
  }

  async isSlow(actor: Actor, silence: Micros): Promise<boolean> {
    // A request that polls for a lock always has a timer, so timers count only for a while.
    const waits = (this.waits.get(actor) ?? 0) + 1;
    this.waits.set(actor, waits);
    return isMakingProgress(this.options, actor, waits > MAX_TIMER_WAITS ? 0 : silence);
  }

  findSources(isOn: boolean): void {
    if (this.isConfirming) this.prepared = this.options.service.call('findSources', isOn);
  }

  /** Does nothing, because experiments in place record no trace. */
  note(): void {}

  /**
   * Records an error that would have ended the service, and aborts the pending requests as a crash would. The process
   * keeps running.
   */
  crashed(crash: Crash): void {
    this.crash ??= crash;
    this.isDown = true;
    for (const abort of this.pendingRequests) abort.abort();
  }

  takeCrash(): Crash | null {
    const { crash } = this;
    this.crash = null;
    return crash;
  }

  waitUntilReady(): Promise<void> {
    return this.restart();
  }

  /** Breaks the connections on which copies have left a transaction open, as the end of the process would. */
  async restart(): Promise<void> {
    const { workspace, service } = this.options;
    workspace.markDamaged();
    for (const { opener, isBusy, gate } of workspace.connections)
      if (opener.isPooled && isBusy && !gate.hasTestTransaction) gate.cut();
    await this.sleep(RECOVERY);
    await service.call('releaseConnections');
    await workspace.waitUntilQuiet(RECOVERY, SEARCH.lateWork);
    this.crash = null;
    this.isDown = false;
  }

  /** Runs the attempt once, because the process of the tests cannot be restarted. */
  retryAfterRestart<T>(_state: Snapshot, attempt: () => Promise<T>): Promise<T> {
    return attempt();
  }

  /** Does nothing, because the next experiment uses another client address anyway if the service allows that. */
  escapeRateLimit(): Promise<void> {
    return Promise.resolve();
  }

  /** Ends the experiments, and waits until the copies have stopped working. */
  async finish(): Promise<void> {
    const { workspace, service } = this.options;
    for (const abort of this.pendingRequests) abort.abort();
    for (const actor of workspace.actors.values())
      this.traffic.resume(Object.assign(actor, { pauseAfter: null, fault: null }));
    if (!(await workspace.waitUntilQuiet(BACKGROUND_SILENCE, SECOND))) await this.restart();
    if ((await service.call('releaseConnections')) === true) workspace.markDamaged();
    workspace.actors.clear();
    this.traffic.clear();
  }

  private get hasInjectedFault(): boolean {
    return this.traffic.calls.some(({ fault }) => fault !== null);
  }

  private repairLeaks(): void {
    if (this.hasInjectedFault) this.prepared = this.options.service.call('releaseConnections');
  }

  /**
   * Delays the first database calls of simultaneous requests until all have arrived. In real time, one request could
   * otherwise get far ahead of the other.
   */
  private async startTogether(actors: readonly Actor[]): Promise<void> {
    const { workspace, duration } = this.options;
    const hasArrived = (actor: Actor): boolean =>
      actor.status !== null ||
      actor.isHeld ||
      [...workspace.connections].some(({ lastActor }) => lastActor === actor);
    // The experiment releases its paused requests as soon as it waits for their responses.
    await this.prepared;
    for (const actor of actors) actor.isPaused = true;
    const end = this.now + this.timeouts.hang / 2;
    for (const actor of actors)
      while (!(await this.waitUntil(() => hasArrived(actor), START_WINDOW + duration)))
        if (this.now > end || !(await this.isSlow(actor, START_WINDOW))) break;
    for (const actor of actors) this.traffic.resume(actor);
  }

  /**
   * Runs a read or a restore. After a failure, it breaks the busy connections, which may hold a lock, and retries once.
   */
  private async retryAfterCut(done: string, work: () => Promise<Snapshot>): Promise<Snapshot> {
    try {
      return await work().catch(() => this.restart().then(work));
    } catch (error) {
      const isOpen = [...this.options.workspace.connections].some(({ gate }) => gate.hasTestTransaction);
      throw new LabError(
        `the data cannot be ${done}${isOpen ? ' while a test has a transaction open' : ''}: ${messageOf(error)}`,
      );
    }
  }
}
