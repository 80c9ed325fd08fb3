import { MILLISECOND, SECOND } from '../../../../../sim/index.ts';
import type { Micros, NodeIndex, ProcessTypes, Reporter, WorldView } from '../../../../../sim/index.ts';
import type { SentWebhook } from '../../../../programs/runtime/admin.ts';
import type { RunningProgram } from '../../../../programs/runtime/running-program.ts';
import type { Connection as SqliteConnection } from '../../../../programs/databases/sqlite/connection.ts';
import { program as currentProgram, currentProgramOrNull } from '../../../../programs/runtime/current.ts';
import { TOO_MANY_REQUESTS } from '../../flow/step.ts';
import type { Snapshot, StepRequest } from '../../flow/step.ts';
import { SqliteStore } from '../../state/sqlite-store.ts';
import { Stores, storeOf } from '../../state/stores.ts';
import type { StoreAccess, TableChange } from '../../state/stores.ts';
import type { Actor } from '../actor.ts';
import type { DeclaredViolation } from '../declared-violation.ts';
import type { Claim } from '../../../../../sim/checks/property/claim.ts';
import { LabError } from '../lab-error.ts';
import type { Crash, Lab, PendingTimer, Timeouts, WholeResponse } from '../lab.ts';
import type { SeenFailure } from '../seen-failure.ts';
import { Traffic } from '../traffic.ts';
import type { DeclaredProperties } from './declared-properties.ts';
import { sendRequest } from './http-client.ts';
import { recordedClaims } from '../../../../programs/properties/audit/node-claims.ts';
import { Scheduler } from './scheduler.ts';
import { ServiceTimers } from './service-timers.ts';
import { Services } from './services.ts';
import { SimulatedSessions } from './sessions.ts';
import { TrafficTap } from './simulated-traffic.ts';

/** A service has started when it has made no call for this long, or at the latest after the second time. */
const START_QUIET = 300 * MILLISECOND;
const MAX_START_WORK = 10 * SECOND;
/** A background job may hold a lock for a moment. */
const LOCK_RETRIES = [20, 100, 500].map((ms) => ms * MILLISECOND);

/** A restart takes as long as hundreds of experiments. */
const MAX_FUTILE_RESTARTS = 2;

const RATE_LIMIT_WINDOW = 61 * SECOND;
/** The delay before an experiment is repeated. */
const REPEAT_DELAY = 1.1 * SECOND;

/**
 * One world in which experiments run. Its asynchronous functions are for the script on the `check` node.
 *
 * `lab-system.ts` connects it to the world: it sets `view`, `report` and `isOver`, calls `begin` before the
 * script runs, and calls `afterStep`, through which the lab discovers the services and the stores.
 */
export class SimulatedLab implements Lab {
  readonly timeouts: Timeouts = {
    hang: 30 * SECOND,
    lock: 20 * MILLISECOND,
    aftermath: Infinity,
    lateWork: 5 * SECOND,
  };
  readonly separatesRuns = 'always';
  readonly declared: DeclaredProperties;
  /** `programGaps` fills it. */
  readonly noted = new Map<unknown, Claim>();
  readonly services = new Services();
  readonly sessions = new SimulatedSessions(this.services, () => this.scheduler);
  readonly traffic = new Traffic({
    now: () => this.now,
    event: () => currentProgramOrNull()?.kernel.event ?? 0,
    changed: () => this.ownScheduler?.notify(),
  });
  readonly tap = new TrafficTap(this.traffic, (connection, path) => this.addSqlite(connection, path));
  /** The failures so far, except those of a start or of work whose data are gone. `CheckWorker` takes them. */
  readonly failures: SeenFailure[] = [];
  private readonly timers = new ServiceTimers(this.services, this.tap.causes, () => this.scheduler);
  /** Whether the service is starting, which may take it several attempts. */
  private isStarting = true;
  /** The webhooks that mocks would have sent. */
  readonly webhooks: SentWebhook[] = [];
  /** Set when the world is created, if it checks properties. */
  view: Pick<WorldView<ProcessTypes>, 'now'> | null = null;
  report: Reporter | null = null;
  /** `CheckWorker` resets it before each task. */
  experiments = 0;
  /** Whether the script has ended: then nothing else happens in the world. */
  isOver = false;
  /** The latest start of each service, database and mock. `afterStep` registers each start once. */
  private readonly programs = new Map<NodeIndex, RunningProgram>();
  /** How often `retryAfterRestart` has restarted without success. It is never reset. */
  private futileRestarts = 0;
  private ownScheduler: Scheduler | null = null;
  readonly stores = new Stores();
  /** Whether no request has got past a rate limit since the last wait for one. */
  private hasWaitedWithoutSuccess = false;

  constructor(declared: DeclaredProperties) {
    this.declared = declared;
    declared.onViolation = ({ property, seen, doubt }) => {
      if (doubt === null) this.see({ kind: 'violation', property, seen });
    };
  }

  get violations(): readonly DeclaredViolation[] {
    return this.declared.violations;
  }

  /** What leaves a check incomplete so far, and belongs to no probe. */
  get gaps(): readonly Claim[] {
    const recorded = recordedClaims(this.scheduler.program).filter(({ severity }) => severity === 'gap');
    return [...recorded, ...this.noted.values(), ...this.tap.lateWrites.gaps, ...this.timers.gaps.values()];
  }

  get now(): Micros {
    return this.view?.now ?? 0;
  }

  get wallTime(): number {
    return this.scheduler.program.kernel.milliseconds;
  }

  get isDown(): boolean {
    return this.services.isDown;
  }

  get hasSqlite(): boolean {
    return this.stores.hasSqlite;
  }

  get scheduler(): Scheduler {
    if (this.ownScheduler === null) throw new Error('the script of the check has not started');
    return this.ownScheduler;
  }

  /** The script starts as this program. */
  begin(program: RunningProgram): void {
    this.ownScheduler = new Scheduler(program, () => this.now);
    program.release = () => this.findSources(false);
  }

  /** A step of a program is over. `isService`: it runs the user's code. */
  afterStep(program: RunningProgram, isService: boolean): void {
    const { admin, kernel } = program;
    if (this.programs.get(kernel.self) === program || (admin === null && !isService)) return;
    this.programs.set(kernel.self, program);
    if (admin === null) {
      this.services.programs.set(kernel.self, program);
      program.recordsAllOrigins = true;
      return;
    }
    const store = storeOf(admin, program.name, () => kernel.milliseconds);
    this.stores.add(program.name, store, this.accessTo(program));
    if ('divertWebhooks' in admin) admin.divertWebhooks((webhook) => this.webhooks.push(webhook));
  }

  onNote(node: NodeIndex, note: unknown): void {
    const crash = this.services.onNote(node, note);
    if (crash !== null) this.see({ kind: 'crash', crash });
  }

  sleep(time: Micros): Promise<void> {
    return this.scheduler.sleep(time);
  }

  idle(minimum: Micros): Promise<void> {
    this.declared.beginIdling();
    return this.timers.wait(minimum);
  }

  pendingTimers(): readonly PendingTimer[] {
    return this.timers.after(this.traffic.actors);
  }

  waitUntil(isMet: () => boolean, timeout: Micros): Promise<boolean> {
    return this.scheduler.waitUntil(isMet, timeout);
  }

  /** Always waits for the condition or the timeout, because virtual time is free. */
  async waitUnlessIdle(_actors: readonly Actor[], isMet: () => boolean, timeout: Micros): Promise<boolean> {
    await this.waitUntil(isMet, timeout);
    return false;
  }

  leaveSecond(): Promise<void> {
    return this.sleep(REPEAT_DELAY);
  }

  /** Gives the system's properties new monitors. `base` is a snapshot of the current data. */
  watchProperties(base: Snapshot): void {
    if (!this.declared.isEmpty) this.declared.begin(this.stores.isInitial(base));
  }

  beginExperiment(base: Snapshot): void {
    this.watchProperties(base);
    this.traffic.clear();
    this.webhooks.length = 0;
    this.experiments += 1;
  }

  send(
    actor: Actor,
    request: StepRequest,
    instance: number,
    receive: (response: WholeResponse) => void,
  ): () => void {
    const { scheduler, tap } = this;
    const endpoint = this.services.endpoint(scheduler, request.host, instance);
    tap.lateWrites.sent(actor, request);
    const responded = this.declared.sent(actor, request);
    tap.causes.current = { actor, sender: null, stack: [] };
    const close = sendRequest(
      scheduler.program.kernel,
      endpoint,
      this.sessions.apply(request),
      (response) => {
        this.hasWaitedWithoutSuccess &&= response.status === TOO_MANY_REQUESTS;
        responded(response);
        receive(response);
        scheduler.notify();
      },
    );
    tap.causes.current = null;
    return close;
  }

  /** A simulated server is never slow. */
  isBlocked(): Promise<boolean> {
    return Promise.resolve(true);
  }

  /** Nor is a simulated service. */
  isSlow(): Promise<boolean> {
    return Promise.resolve(false);
  }

  findSources(isOn: boolean): void {
    this.tap.causes.findSources(isOn);
  }

  takeCrash(): Crash | null {
    return this.services.takeCrash();
  }

  /** Waits for the usual window. If that did not help the last time, restarts the service, which may count in its memory. */
  async escapeRateLimit(): Promise<void> {
    await this.sleep(RATE_LIMIT_WINDOW);
    if (this.hasWaitedWithoutSuccess) await this.restart();
    this.hasWaitedWithoutSuccess = true;
  }

  changes(before: Snapshot, after: Snapshot): readonly TableChange[] {
    return this.stores.changes(before, after);
  }

  note(text: string): void {
    this.scheduler.program.kernel.note({ kind: 'service', text });
  }

  /**
   * Waits for the first start of the service, and reads the initial data.
   *
   * @throws {LabError} if the service does not start, or one of its assertions fails meanwhile
   */
  async start(): Promise<void> {
    await this.waitUntilReady();
    await this.read();
    const [failed] = this.violations;
    if (failed !== undefined)
      throw new LabError(`an assertion fails when the service starts: ${failed.sentence}`);
  }

  async waitUntilReady(): Promise<void> {
    const { scheduler, traffic } = this;
    this.sessions.clear();
    this.isStarting = true;
    for (let attempt = 0; attempt === 0 || this.services.isDown; attempt += 1) {
      if (attempt > 2)
        throw new LabError(
          `the service exits after its start: ${this.services.takeCrash()?.error ?? 'no error'}`,
        );
      await this.services.start(scheduler);
      const end = this.now + MAX_START_WORK;
      do await scheduler.sleep(START_QUIET);
      while (traffic.backgroundAt > this.now - START_QUIET && this.now < end);
    }
    this.isStarting = false;
  }

  async restart(): Promise<void> {
    await this.services.killAll(this.scheduler);
    await this.waitUntilReady();
  }

  async restartOn(state: Snapshot): Promise<void> {
    await this.restore(state);
    await this.restart();
  }

  /**
   * Runs a request that is known to succeed in a state. If it fails, the service may remember other data, such as settings that it has
   * read at its start: it is restarted on this state, and the request runs again.
   */
  async retryAfterRestart<T>(
    state: Snapshot,
    attempt: () => Promise<T>,
    isAsExpected: (result: T) => boolean,
  ): Promise<T> {
    const first = await attempt();
    if (isAsExpected(first) || this.futileRestarts >= MAX_FUTILE_RESTARTS) return first;
    await this.restartOn(state);
    const second = await attempt();
    if (!isAsExpected(second)) this.futileRestarts += 1;
    return second;
  }

  read(): Promise<Snapshot> {
    return this.retryWhileLocked('read', () => this.stores.read());
  }

  async restore(snapshot: Snapshot): Promise<Snapshot> {
    this.declared.end();
    const restored = await this.retryWhileLocked('restored', () => this.stores.restore(snapshot));
    for (const program of this.declared.isEmpty ? [] : [...this.programs.values()])
      if (program.admin?.refresh !== undefined)
        await this.scheduler.runOn(program, () => program.admin?.refresh?.());
    return restored;
  }

  private see(failure: SeenFailure): void {
    if (!this.isStarting) this.failures.push(failure);
  }

  /** The running program has opened an SQLite database. */
  private addSqlite(connection: SqliteConnection, path: string): void {
    const program = currentProgram();
    const key = `${program.name} ${path}`;
    const store = this.stores.get(key) ?? new SqliteStore(path);
    if (store instanceof SqliteStore) store.onOpen(connection);
    this.stores.add(key, store, this.accessTo(program));
  }

  /** A store is used in a step of its node, whichever start of the program runs there by then. */
  private accessTo(program: RunningProgram): StoreAccess {
    return (work) => this.scheduler.runOn(this.programs.get(program.kernel.self) ?? program, work);
  }

  /**
   * Retries after each of `LOCK_RETRIES`, and then once after a restart. Only its message shows that an error
   * is about a lock. `done` completes the message of the final error.
   */
  private async retryWhileLocked(done: string, work: () => Promise<Snapshot>): Promise<Snapshot> {
    for (let attempt = 0; ; attempt += 1) {
      try {
        return await work();
      } catch (error) {
        const { message } = error as Error;
        const pause = LOCK_RETRIES[attempt];
        if (!/cancel|\block|transaction open/i.test(message) || attempt > LOCK_RETRIES.length)
          throw new LabError(`the data cannot be ${done}: ${message}`);
        await (pause === undefined ? this.restart() : this.scheduler.sleep(pause));
      }
    }
  }
}
