import { MILLISECOND, SECOND } from '../../../../sim/index.ts';
import type { Micros, NodeIndex, ProcessTypes, Reporter, WorldView } from '../../../../sim/index.ts';
import type { SentWebhook } from '../../../../programs/runtime/admin.ts';
import type { RunningProgram } from '../../../../programs/runtime/running-program.ts';
import type { Snapshot } from '../../flow/step.ts';
import { Stores } from '../../state/stores.ts';
import { LabError } from '../lab-error.ts';
import { Scheduler } from './scheduler.ts';
import { Services } from './services.ts';
import { Sessions } from './sessions.ts';
import { Traffic } from './simulated-traffic.ts';

/** A service has started when it has made no call for this long, or at the latest after the second time. */
const START_QUIET = 300 * MILLISECOND;
const MAX_START_WORK = 10 * SECOND;
/** A background job may hold a lock for a moment. */
const LOCK_RETRIES = [20, 100, 500].map((ms) => ms * MILLISECOND);

/** A restart takes as long as hundreds of experiments. */
const MAX_FUTILE_RESTARTS = 2;

/** One world in which experiments run. Its asynchronous functions are for the script on the `check` node. */
export class Lab {
  readonly services = new Services();
  readonly sessions = new Sessions(this.services);
  readonly stores: Stores;
  readonly traffic: Traffic;
  /** The webhooks that mocks would have sent. */
  readonly webhooks: SentWebhook[] = [];
  /** Set when the world is created, if it checks properties. */
  view: Pick<WorldView<ProcessTypes>, 'now'> | null = null;
  report: Reporter | null = null;
  experiments = 0;
  /** Whether the script has ended: then nothing else happens in the world. */
  isOver = false;
  private readonly programs = new Map<NodeIndex, RunningProgram>();
  private futileRestarts = 0;
  private ownScheduler: Scheduler | null = null;

  constructor() {
    this.stores = new Stores((node) => this.programs.get(node));
    this.traffic = new Traffic({
      now: () => this.now,
      changed: () => this.ownScheduler?.notify(),
      sqliteOpened: (connection, path) => this.stores.addSqlite(connection, path),
    });
  }

  get now(): Micros {
    return this.view?.now ?? 0;
  }

  get scheduler(): Scheduler {
    if (this.ownScheduler === null) throw new Error('the script of the check has not started');
    return this.ownScheduler;
  }

  /** The script starts as this program. */
  begin(program: RunningProgram): void {
    this.ownScheduler = new Scheduler(program, () => this.now);
    program.release = () => this.traffic.causes.findSources(false);
  }

  /** A step of a program is over. `isService`: it runs the user's code. */
  afterStep(program: RunningProgram, isService: boolean): void {
    const { admin, kernel } = program;
    if (this.programs.get(kernel.self) === program || (admin === null && !isService)) return;
    this.programs.set(kernel.self, program);
    if (admin === null) {
      this.services.programs.set(kernel.self, program);
      return;
    }
    this.stores.add(program, admin);
    if ('divertWebhooks' in admin) admin.divertWebhooks((webhook) => this.webhooks.push(webhook));
  }

  /** Adds a line to the trace. */
  note(text: string): void {
    this.scheduler.program.kernel.note({ kind: 'service', text });
  }

  /**
   * Starts what is down, and waits until the service has finished starting.
   *
   * @throws {LabError} if it does not start
   */
  async waitUntilReady(): Promise<void> {
    const { scheduler, traffic } = this;
    this.sessions.clear();
    for (let attempt = 0; attempt === 0 || this.services.isDown; attempt += 1) {
      if (attempt > 2)
        throw new LabError(`the service exits after its start: ${this.services.takeCrash() ?? 'no error'}`);
      await this.services.start(scheduler);
      const end = this.now + MAX_START_WORK;
      do await scheduler.sleep(START_QUIET);
      while (traffic.backgroundAt > this.now - START_QUIET && this.now < end);
    }
  }

  async restart(): Promise<void> {
    await this.services.killAll(this.scheduler);
    await this.waitUntilReady();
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
    await this.restore(state);
    await this.restart();
    const second = await attempt();
    if (!isAsExpected(second)) this.futileRestarts += 1;
    return second;
  }

  /** @throws {LabError} if the data cannot be read */
  read(): Promise<Snapshot> {
    return this.retryWhileLocked('read', () => this.stores.read(this.scheduler));
  }

  /**
   * Restores a snapshot, and returns it as it is read back.
   *
   * @throws {LabError} if it does not fit the system's tables
   */
  restore(snapshot: Snapshot): Promise<Snapshot> {
    return this.retryWhileLocked('restored', () => this.stores.restore(this.scheduler, snapshot));
  }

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
