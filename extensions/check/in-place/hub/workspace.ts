import { randomUUID } from 'node:crypto';
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { REAL_MACHINE } from '../../../programs/api/sandbox.ts';
import type { View } from '../../../programs/api/sandbox.ts';
import { MILLISECOND } from '../../../../sim/index.ts';
import type { Micros } from '../../../../sim/index.ts';
import type { Actor, Origin } from '../../experiments/lab/actor.ts';
import { Traffic } from '../../experiments/lab/traffic.ts';
import type { CopyOwner, DatabaseCopy } from '../databases/database-server.ts';
import type { WriteOrigin } from '../../agent/messages/messages.ts';
import type { RemoteAgent } from './agents.ts';
import type { ConnectionOwner, ProxiedConnection } from './proxied-connection.ts';

/** The parts of the hub that a workspace depends on. */
export interface WorkspaceContext {
  /** The agents of all running processes. */
  readonly agents: ReadonlySet<RemoteAgent>;
  readonly layerFolder?: string | null;
  readonly view?: View;
  workspaceOf(agent: RemoteAgent): Workspace | undefined;
  blocked(workspace: Workspace, description: string): void;
  note(text: string): void;
  failed(error: unknown): void;
}

/** Tracks the copies that the currently watched request may use. */
export interface Observer {
  /** Registers a copy before a connection uses it for the first time. */
  addCopy(copy: DatabaseCopy): Promise<void>;
  /** Announces a write of a request to a connection. It waits for the returned promise, if there is one. */
  beforeWrite(connection: ProxiedConnection): Promise<void> | null;
  /** Whether the request runs in the tests' transaction on this connection. */
  shares(connection: ProxiedConnection): boolean;
}

/** A set of copies, with the processes that share them and their connections. It runs one experiment at a time. */
export class Workspace implements CopyOwner, ConnectionOwner {
  readonly parent: Workspace | null;
  readonly traffic = new Traffic({ now: () => this.now, event: () => 0, changed: () => this.notify() });
  readonly connections = new Set<ProxiedConnection>();
  /**
   * The requests in progress whose database calls are tracked, by request id. `RequestWatcher` enters the
   * test's request, and the lab replaces it with those of each experiment. A write with any other id is
   * background work.
   */
  readonly actors = new Map<number, Actor>();
  /** By request id: what to do if a request writes after it was last watched. */
  readonly onLateWrite = new Map<number, () => void>();
  /** The number of open connections to each copy that has been used. */
  readonly copies = new Map<DatabaseCopy, number>();
  /** `RequestWatcher` sets it from the start of a watched request to the end of its experiments. */
  observer: Observer | null = null;
  /** The time at which data last passed on any connection. */
  movedAt: Micros = 0;
  /** The number of connections to SQL databases that are logging in, and so are about to send a statement. */
  logins = 0;
  /** Whether a native client has sent anything during a request. No agent sees the work inside such a client. */
  hasNativeClient = false;
  /** The name of the layer to which its processes divert the files of experiments. */
  private readonly layer = randomUUID();
  private readonly context: WorkspaceContext;
  private readonly waiters = new Set<() => void>();
  /** It is set during `freeze`, whose calls must not overlap. `service` is an agent id. */
  private frozen: { readonly service: string; readonly thawed: Promise<void> } | null = null;

  constructor(context: WorkspaceContext, parent: Workspace | null) {
    this.context = context;
    this.parent = parent;
  }

  get now(): Micros {
    return performance.now() * MILLISECOND;
  }

  get isFrozen(): boolean {
    return this.frozen !== null;
  }

  /** Where the processes of the tests run. */
  get view(): View {
    return this.context.view ?? REAL_MACHINE;
  }

  /** The copies that have an open connection. */
  get activeCopies(): readonly DatabaseCopy[] {
    return [...this.copies].flatMap(([copy, count]) => (count > 0 ? [copy] : []));
  }

  get members(): readonly RemoteAgent[] {
    return [...this.context.agents].filter((agent) => this.context.workspaceOf(agent) === this);
  }

  /** Counts a connection as a user of a copy until the returned function is called. */
  async use(copy: DatabaseCopy): Promise<() => void> {
    const count = (change: number): void => void this.copies.set(copy, (this.copies.get(copy) ?? 0) + change);
    count(1);
    await this.observer?.addCopy(copy);
    return () => count(-1);
  }

  /** Closes the stores' connections to copies that the tests no longer use. They may create a database for each test. */
  disconnectIdleCopies(): void {
    for (const [copy, count] of this.copies) if (count === 0 && this.copies.delete(copy)) copy.disconnect();
  }

  /**
   * Waits for a condition, and returns whether it holds in the end. It is not polled, so code that changes
   * what a condition reads must call `notify` or `moved`.
   */
  async waitUntil(isMet: () => boolean, timeout: Micros): Promise<boolean> {
    if (isMet()) return true;
    await new Promise<void>((resolve) => {
      const finish = (): void => {
        clearTimeout(timer);
        this.waiters.delete(test);
        resolve();
      };
      const test = (): void => (isMet() ? finish() : undefined);
      // Data that have arrived while this process was not scheduled are read before the timeout counts.
      const timer = setTimeout(
        () => setImmediate(finish),
        Math.min(Math.ceil(timeout / MILLISECOND), 2 ** 31 - 1),
      );
      this.waiters.add(test);
    });
    return isMet();
  }

  notify(): void {
    for (const test of [...this.waiters]) test();
  }

  /**
   * Waits until no data have passed for `silence`, and no connection is busy or logging in. After `timeout`,
   * it returns false only if one still is: a lack of silence alone is no failure.
   */
  async waitUntilQuiet(silence: Micros, timeout: Micros): Promise<boolean> {
    const end = this.now + timeout;
    const isBusy = (): boolean =>
      this.logins > 0 || [...this.connections].some((connection) => connection.isBusy);
    while (isBusy() || this.now < this.movedAt + silence) {
      if (this.now > end) return !isBusy();
      await this.waitUntil(() => false, silence / 2);
    }
    return true;
  }

  /** Runs `work`, and meanwhile delays the background writes of all processes other than the service. */
  async freeze<T>(service: RemoteAgent, work: () => Promise<T>): Promise<T> {
    let thaw = (): void => undefined;
    this.frozen = { service: service.identity.agent, thawed: new Promise((resolve) => (thaw = resolve)) };
    try {
      return await work();
    } finally {
      this.frozen = null;
      thaw();
    }
  }

  /**
   * Runs `work` while the clocks of this workspace's processes and of the test runner are paused. If `service` is
   * given, the workspace's processes are also cut off from foreign servers.
   */
  async hideTime<T>(work: () => Promise<T>, service?: RemoteAgent): Promise<T> {
    const { members } = this;
    const paused = [...this.context.agents]
      .filter((agent) => members.includes(agent) || agent.identity.worker === null)
      .map((agent) => {
        const isIsolated = service !== undefined && members.includes(agent);
        return {
          agent,
          role: agent === service ? 'service' : isIsolated ? 'neighbour' : 'bystander',
        } as const;
      });
    for (const { agent, role } of paused) if (role !== 'bystander') void agent.call('useLayer', this.layer);
    await service?.call('pause', 'service');
    const others = paused.filter(({ role }) => role !== 'service');
    await Promise.all(others.map(({ agent, role }) => agent.notify('pause', role)));
    try {
      return await work();
    } finally {
      await service?.call('resume', 'service');
      for (const { agent, role } of others) void agent.call('resume', role);
    }
  }

  /** Discards what experiments have done to files, so that the next one starts from those of the tests. */
  resetFiles(): void {
    const { layerFolder = null } = this.context;
    if (layerFolder === null) return;
    try {
      rmSync(join(layerFolder, this.layer), { recursive: true, force: true, maxRetries: 3, retryDelay: 1 });
    } catch {
      // A late copy is still writing. What remains can only change the results of experiments.
    }
  }

  blocked(description: string): void {
    this.context.blocked(this, description);
  }

  wroteLate(request: number): void {
    this.onLateWrite.get(request)?.();
  }

  note(text: string): void {
    this.context.note(text);
  }

  failed(error: unknown): void {
    this.context.failed(error);
  }

  moved(): void {
    this.movedAt = this.now;
    this.notify();
  }

  /** A fault also damages the process that serves the copies, which may call another one that has the connection. */
  markDamaged(agent?: string): void {
    const { members } = this;
    const service = members.find(({ heldRequest }) => heldRequest !== null);
    if (service === undefined) return;
    for (const member of members)
      if (member === service || member.identity.agent === agent) member.damagedBy = service.heldRequest;
  }

  originOf(write: WriteOrigin | null, connection: ProxiedConnection): Origin | null {
    this.hasNativeClient ||= write === null && this.actors.size > 0;
    const actor = write === null ? this.likeliestActor(connection) : this.actors.get(write.request ?? NaN);
    return actor === undefined || actor.isOver
      ? null
      : {
          actor,
          stack: write?.stack ?? [],
          createdAt: write?.createdAt,
          isOfMiddleware: write?.isOfMiddleware === true,
        };
  }

  /** Sets aside the open transactions that the given request has not begun, and in which no statement is running. */
  setIdleTransactionsAside(request: Actor): void {
    for (const connection of this.connections) {
      const { transaction, gate } = connection;
      if (transaction !== null && transaction.owner !== request && !gate.isAwaitingReply)
        connection.setTransactionAside();
    }
  }

  /**
   * Returns a promise that delays a background write while the workspace is frozen. A transaction in progress is not
   * delayed, because it would keep its locks. One that is set aside always is, because a restore would undo its commit.
   */
  barrierFor(origin: Origin | null, connection: ProxiedConnection): Promise<void> | null {
    const { frozen, observer } = this;
    const { opener, isBusy, gate } = connection;
    if (origin !== null) return observer?.beforeWrite(connection) ?? null;
    if (frozen === null || isBusy || observer?.shares(connection) === true) return null;
    return opener.agent === frozen.service && !gate.hasTestTransaction ? null : frozen.thawed;
  }

  /**
   * Guesses the request behind a native client's call. An open transaction belongs to one request. Otherwise the schedule
   * lets only one request run at a time, which is the one that has moved last, and is not waiting for anything.
   */
  private likeliestActor({ gate }: ProxiedConnection): Actor | undefined {
    const running = [...this.actors.values()].filter(({ isOver }) => !isOver);
    const rank = (actor: Actor): number =>
      Number(actor.pending !== undefined || actor.isHeld) * 2 + Number(actor.status !== null);
    return gate.transactionOf ?? running.sort((a, b) => rank(a) - rank(b) || b.movedAt - a.movedAt)[0];
  }
}
