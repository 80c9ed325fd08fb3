import { START_OF_RUN } from '../../../sim/format/text/run-times.ts';
import type { Socket } from '../../node/net/socket.ts';
import { isProgram } from '../../runtime/loadable-process.ts';
import type { RunningProgram } from '../../runtime/running-program.ts';
import type { Timer } from '../../runtime/timer-queue.ts';
import { acceptPlainOrTls } from '../../node/tls/provided-server.ts';
import { RealTasks } from '../shared/real-tasks.ts';
import type { Backend } from './backend.ts';
import { otherDatabasesQuery } from './server.ts';
import type { Server } from './server.ts';
import { AdminSession } from './admin-session.ts';
import { AsyncCommits } from './async-commits.ts';
import type { DatabaseData } from './database-data.ts';
import type { Message, StartupPacket } from './messages.ts';
import { signal } from '../shared/real-process.ts';
import type { ReplicationRole } from './replication/role.ts';
import { Responder } from './responder.ts';
import { findWokenSession, processesOf } from './session-processes.ts';
import type { SessionProcess } from './session-processes.ts';
import { StatementTrace } from './statement-trace.ts';
import { Session } from './session.ts';
import type { WatchedState } from './watched-state.ts';
import { lockWaitAction } from '../shared/statement-action.ts';
import { errorField, statementsIn } from './statements.ts';
import { SYSTEM_KEEP_ALIVE } from '../../os/tcp/keep-alive.ts';
import { ClientSessions } from '../shared/client-sessions.ts';
import { MENTIONS_KEEP_ALIVE, storedAssignments, withAssignments } from './keep-alive-settings.ts';
import { statementMicros } from '../../runtime/windows/latencies.ts';
import { asCanceled, beginSlow, canBeSlow, delayCancel } from './slow-statement.ts';

/**
 * The initial and maximum real time to wait for a response before checking whether the session is blocked, in
 * milliseconds.
 */
const TIMEOUT_MS = { first: 1, max: 50 };

/** SQLSTATE codes of a refused connection. */
const UNKNOWN_ROLE = '28000';
const UNKNOWN_DATABASE = '3D000';

/**
 * Relays messages between simulated clients and the real PostgreSQL server, for one start of its node. Only
 * one session runs at a time, and a blocked one is stopped with SIGSTOP; otherwise the operating system would
 * decide their order.
 *
 * Between two tasks of {@link enqueue}, each session in `sessions` is in one of these states:
 *
 * - *Starting*: `backend` is null, because the client's startup message has not arrived yet.
 * - *Idle*: `backend` is open and `waitsSince` is null. Its process waits for the client.
 * - *Slow*: like idle, but `slow` holds a statement that takes virtual time. Further requests stay queued.
 * - *Blocked*: `waitsSince` is set. Its statement waits for a lock or sleeps, its process is stopped, and
 *   further requests of its client stay queued. Only this class continues the process: after another process
 *   has woken it, when its timer is due, or to cancel or terminate it.
 * - *Abandoned*: it is blocked, and `isAbandoned` is set because its client has disconnected. It ends once
 *   its statement has completed.
 *
 * A session is *running* only within a task, while {@link waitForResponse} waits for it. A session whose
 * backend has closed is removed at the end of the task, after its last messages have been forwarded.
 *
 * A stopped process acts on a signal only once it is continued. SIGTERM, SIGINT and SIGALRM are therefore
 * always followed by SIGCONT, which is harmless if the process is not stopped. In the opposite order, the
 * process would run for an unpredictable time before the signal arrived. These signals are sent through the
 * machine file, which counts them, so that the process does not appear idle before it has handled them. A
 * bare SIGSTOP or SIGCONT runs no handler, and is sent directly.
 */
export class DatabaseMachine {
  role: ReplicationRole | null = null;
  private readonly data: DatabaseData;
  private readonly program: RunningProgram;
  private readonly watched: WatchedState;
  private sessions: Session[] = [];
  private sessionCount = 0;
  private readonly responder: Responder;
  private readonly trace: StatementTrace;
  private readonly tasks: RealTasks;
  private readonly asyncCommits: AsyncCommits;
  private readonly clients: ClientSessions;
  private alarm: Timer | null = null;
  /**
   * Whether a transaction may have committed since the invariants were last checked. One task can commit
   * several, so they are also checked before each further statement, which could hide a violation.
   */
  private hasUncheckedCommit = false;

  constructor(data: DatabaseData, program: RunningProgram, watched: WatchedState) {
    this.data = data;
    this.program = program;
    this.watched = watched;
    this.tasks = new RealTasks(program);
    this.clients = new ClientSessions(program);
    this.trace = new StatementTrace(program);
    this.responder = new Responder(data, program, (send) =>
      this.role?.respond ? this.role.respond(send) : send(),
    );
    this.asyncCommits = new AsyncCommits(data, program);
    const adminSessions = new Map<string | undefined, AdminSession>();
    const onServer = <T>(work: (server: Server) => Promise<T>): Promise<T> =>
      this.tasks.result(async () => {
        const server = await data.serverFor('postgres', 'postgres');
        this.syncMachineFile();
        return work(server);
      });
    program.expiries = () =>
      this.alarm === null ? [] : [{ kind: 'timeout', label: 'a timeout or a sleep', due: this.alarm.due }];
    program.admin = {
      kind: 'postgres',
      query: (statement, database) =>
        onServer(async (server) => {
          const session = adminSessions.get(database) ?? new AdminSession();
          adminSessions.set(database, session);
          return [{ value: await session.query(server, statement, database) }];
        }),
      otherDatabases: () =>
        onServer(
          async (server) =>
            JSON.parse(String(await server.query(otherDatabasesQuery(server.database)))) as string[],
        ),
    };
  }

  accept(socket: Socket): void {
    this.role?.accept?.(socket);
    this.sessionCount += 1;
    const terminate = (): void => this.enqueue(() => this.terminate(session));
    const session: Session = new Session(this.sessionCount, this.clients.open(socket, terminate));
    socket._keepAlive(SYSTEM_KEEP_ALIVE);
    this.sessions.push(session);
    socket.on('close', () => {
      this.enqueue(() => this.disconnect(session));
    });
    this.attach(session);
  }

  private attach(session: Session): void {
    acceptPlainOrTls(session.socket, (end) => {
      session.socket = end;
      end.on('data', (data: Buffer) => {
        session.receive(data);
        this.enqueue(() => this.serve(session));
      });
    });
  }

  /**
   * Applies a crash of the node to the real server: sessions end, and their uncommitted work is rolled back.
   * It is called on the previous start's machine when the node starts again. The server process itself is
   * restarted only if that changes the data.
   */
  async crash(): Promise<void> {
    // With asynchronous commit, some acknowledged commits are only in the server's memory, and the crash must
    // lose them. So the server is killed as it is, without the flush below. That ends all its backends too,
    // and only the connections to them remain to be closed.
    if (await this.asyncCommits.hasUnflushedCommits()) {
      await this.data.server?.restart();
      for (const { backend } of this.sessions) backend?.close();
      return;
    }
    // Every commit is durable, so ending the sessions has the same effect as a crash, unless crash recovery
    // itself changes data, as it does for unlogged tables and sequences.
    for (const session of [...this.sessions]) await this.end(session);
    const { server } = this.data;
    if (server === null || !(await server.losesStateInCrash())) return;
    // Otherwise real time would decide how much of the log is on the disk.
    await server.flush();
    this.watched.close();
    await server.restart();
  }

  /**
   * Enqueues work on the server. Virtual time stops until the server has processed all its consequences.
   *
   * Tasks run one at a time. Each consists of `work` and then of fixed phases, in which every phase must see
   * the effects of the earlier ones; see the comments in the body.
   */
  enqueue(work: () => Promise<void>): void {
    this.tasks.add(async () => {
      // The server gets the current virtual time, a random seed and the state of its disk before it runs.
      this.syncMachineFile();
      await work();
      // No server exists until the first client has logged in.
      if (this.data.server === null) return;
      // 1. The work may have released locks. The sessions that waited for them run first, because they may
      //    commit, notify or exit, which all later phases must see.
      await this.resumeBlocked();
      // 2. No client statement runs from here on, so all notifications and terminations are known.
      await this.deliverAsyncMessages();
      // 3. The invariants see the final committed data of this task.
      await this.checkInvariants();
      // 4. A primary ships the log flushed so far, and a promoted standby checks its inherited invariants.
      await this.role?.afterRound(this.data.server);
      // 5. Commits that are still unflushed get a later task that flushes them.
      await this.asyncCommits.scheduleFlush((task) => this.enqueue(task));
      // 6. The next timer is known only now, when every session is idle or blocked.
      this.setAlarm();
    });
  }

  /** Runs the queries of the node's state and invariants. */
  private async checkInvariants(): Promise<void> {
    this.hasUncheckedCommit = false;
    if (this.data.server === null) return;
    for (const note of await this.watched.check(this.data.server)) this.program.kernel.note(note);
  }

  private get now(): number {
    return Math.round(START_OF_RUN * 1000 + this.program.kernel.now);
  }

  private syncMachineFile(): void {
    const { kernel, files } = this.program;
    const { server } = this.data;
    // A standby would exit if it could not replay the log.
    server?.machine.set(this.now, kernel.random.int(0, 2 ** 48), files.disk.isFull && !server.isStandby);
  }

  /** Executes the client's pending requests until none is left or the session blocks. */
  private async serve(session: Session): Promise<void> {
    if (session.backend === null) await this.open(session);
    const { backend } = session;
    while (backend !== null && !backend.isClosed && session.waitsSince === null && session.slow === null) {
      const exchange = session.nextExchange();
      if (exchange === null) return;
      if (exchange.at(-1)?.kind === 'X') {
        await this.end(session);
        return;
      }
      const statements = statementsIn(exchange, session.prepared);
      if (!statements.every((each) => this.clients.onStatement(session.client, each))) return;
      const { kernel } = this.program;
      const micros = session.socket.destroyed ? 0 : statementMicros(kernel);
      const finish = (): void => this.enqueue(() => this.finishSlow(session));
      if (micros === 0 || !canBeSlow(exchange, statements)) await this.execute(session, exchange);
      else beginSlow(session, exchange, kernel.after(micros, finish));
    }
  }

  private async execute(session: Session, exchange: readonly Message[]): Promise<void> {
    if (this.hasUncheckedCommit) await this.checkInvariants();
    await this.asyncCommits.holdIfAsync(exchange);
    session.backend?.send(exchange);
    await this.awaitAndForwardResponse(session);
  }

  /** Executes or cancels the session's slow statement, if it has one, and serves the requests behind it. */
  private async finishSlow(session: Session, isCanceled = false): Promise<void> {
    const { slow, backend } = session;
    if (slow === null || backend?.isClosed !== false) return;
    session.slow = null;
    slow.timer.callback = null;
    await this.execute(session, isCanceled ? asCanceled(slow.exchange) : slow.exchange);
    await this.serve(session);
  }

  private async open(session: Session): Promise<void> {
    for (let packet = session.nextStartupPacket(); packet !== null; packet = session.nextStartupPacket()) {
      const client = this.program.kernel.out.peer?.(session.client.client).process;
      // A server without TLS lets such a client fall back to plain text, as `sslmode=prefer` does.
      const offersTls = client === undefined || !isProgram(client) || client.hasRealTls !== true;
      if (packet.kind === 'tls' && offersTls) {
        session.socket.write('S');
        session.socket.removeAllListeners('data');
        this.attach(session);
      } else if (packet.kind === 'tls' || packet.kind === 'gssapi') session.socket.write('N');
      if (packet.kind === 'unknown') session.socket.end();
      if (packet.kind === 'cancel') {
        const pid = packet.session;
        const target = this.sessions.find((other) => other.backend?.pid === pid);
        // The server closes this connection after it has sent the signal, and careful clients wait for that.
        const cancel = (): Promise<void> => this.cancel(pid).then(() => void session.socket.end());
        if (delayCancel(this.program.kernel, target, () => this.enqueue(cancel)))
          session.socket.allowHalfOpen = true;
        else await cancel();
      }
      if (packet.kind === 'start') await this.start(session, packet);
    }
  }

  private async start(
    session: Session,
    { settings }: StartupPacket & { readonly kind: 'start' },
  ): Promise<void> {
    const { user = 'postgres' } = settings;
    const { database = user } = settings;
    const server = await this.data.serverFor(user, database);
    this.syncMachineFile();
    await this.asyncCommits.holdIfAsync(settings['options'] ?? '');
    const openBackend = async (): Promise<boolean> => {
      session.backend = await server.open({ ...settings, user, database });
      session.expectReady();
      return this.waitForResponse(session);
    };
    let hasResponse = await openBackend();
    if (hasResponse && session.rejectionCode === UNKNOWN_ROLE && (await server.ensureRole(user)))
      hasResponse = await openBackend();
    if (hasResponse && session.rejectionCode === UNKNOWN_DATABASE && (await server.provideDatabase(database)))
      hasResponse = await openBackend();
    if (hasResponse && session.rejectionCode === null) await server.onClientConnected(database);
    const stored = this.data.mayStoreKeepAlive ? await storedAssignments(server, user, database) : '';
    this.setKeepAlive(
      session,
      [stored, ...Object.entries(settings).map((entry) => entry.join('='))].join(' '),
    );
    if (hasResponse && !this.clients.onLogin(session.client)) return;
    if (hasResponse) this.forwardResponse(session);
  }

  /** Applies the keep-alive assignments in a text to the client's socket. */
  private setKeepAlive(session: Session, text: string): void {
    if (!MENTIONS_KEEP_ALIVE.test(text.replaceAll('-', '_'))) return;
    session.keepAlive = withAssignments(session.keepAlive ?? SYSTEM_KEEP_ALIVE, text);
    session.client.socket._keepAlive(session.keepAlive);
  }

  /**
   * Terminates a session as `pg_terminate_backend` does: the client gets a FATAL error, and the connection
   * closes.
   */
  private async terminate(session: Session): Promise<void> {
    const { backend } = session;
    if (backend === null) session.socket.end();
    if (backend === null || backend.isClosed) return;
    this.data.server?.machine.signal(backend.pid, 'SIGTERM', 'SIGCONT');
    await backend.waitUntilClosed();
  }

  private async awaitAndForwardResponse(session: Session): Promise<void> {
    if (!(await this.waitForResponse(session))) return;
    this.forwardResponse(session);
    // The server now reads the end of its input, and rolls back an open transaction.
    if (session.isAbandoned) await session.backend?.waitUntilClosed();
  }

  /**
   * Waits for the server's response and returns true, or stops the backend and returns false if it is
   * blocked.
   */
  private async waitForResponse(session: Session): Promise<boolean> {
    const { backend } = session;
    const { server } = this.data;
    if (backend === null || server === null) return false;
    let timeout = TIMEOUT_MS.first;
    while (!session.hasResponse) {
      await backend.waitForData(timeout);
      timeout = Math.min(TIMEOUT_MS.max, 2 * timeout);
      // `hasResponse` is checked again, because the response may arrive while `isWaiting` is awaited.
      if (session.hasResponse || !(await server.isWaiting(backend.pid)) || session.hasResponse) continue;
      const { realPid, waitsFor } = server.machine.process(backend.pid);
      // Once stopped, the process cannot take a released lock by itself. Its `called` flag is cleared, so that
      // only a wake-up from now on makes `resumeNext` continue it.
      signal(realPid, 'SIGSTOP');
      server.machine.clear(backend.pid, 'called');
      if (session.waitsSince === null && waitsFor === 'others') {
        this.program.files.disk.trace(() => lockWaitAction(session.transaction));
      }
      if (waitsFor === 'others') session.client.activity = 'waits for a lock';
      session.waitsSince ??= this.now;
      return false;
    }
    session.waitsSince = null;
    return true;
  }

  /** Traces the backend's response and forwards it to the client. */
  private forwardResponse(session: Session): void {
    this.trace.record(session);
    this.hasUncheckedCommit ||=
      session.backend?.isReady === true && String(session.backend.messages.at(-1)?.body) === 'I';
    const messages = session.backend?.take() ?? [];
    this.responder.send(session, messages);
    const [error, last] = [messages.find(({ kind }) => kind === 'E'), messages.at(-1)];
    const { client } = session;
    if (error !== undefined) this.clients.onError(client, errorField(error.body, 'M'));
    else if (MENTIONS_KEEP_ALIVE.test(client.statement)) {
      if (/\balter\s/i.test(client.statement)) this.data.mayStoreKeepAlive = true;
      else this.setKeepAlive(session, client.statement);
    }
    if (last?.kind === 'Z') this.clients.onResponse(client, String(last.body) !== 'I', session.respondsAt);
  }

  /**
   * Resumes the blocked sessions that another process has woken, one by one in the order in which they
   * blocked, until none is left. A resumed session may wake further ones.
   */
  private async resumeBlocked(): Promise<void> {
    while (await this.resumeNext());
  }

  /**
   * Resumes the longest-blocked session that another process has woken and that has at least `signals`
   * unhandled signals, and serves its client's queued requests. Returns whether there was such a session.
   */
  async resumeNext(signals = 0): Promise<boolean> {
    const next = findWokenSession(this.data.server, this.sessions, signals);
    if (next === null) return false;
    if (this.hasUncheckedCommit) await this.checkInvariants();
    signal(next.state.realPid, 'SIGCONT');
    await this.awaitAndForwardResponse(next.session);
    await this.serve(next.session);
    return true;
  }

  /**
   * Forwards the messages that idle sessions receive, such as notifications and termination errors, and
   * removes closed sessions.
   */
  private async deliverAsyncMessages(): Promise<void> {
    for (const { session, backend, state } of processesOf(this.data.server, this.sessions)) {
      if (backend.isReady && state.wasWoken) await this.forwardAsyncMessages(session, backend);
    }
    for (const session of this.sessions.filter(({ backend }) => backend?.isClosed === true)) {
      this.responder.send(session, session.backend?.take() ?? []);
      this.sessions = this.sessions.filter((other) => other !== session);
    }
  }

  private async forwardAsyncMessages(session: Session, backend: Backend): Promise<void> {
    this.data.server?.machine.clear(backend.pid, 'called');
    await this.waitUntilIdle(backend);
    // The backend's pending messages arrive before its response to this Sync.
    if (!backend.isClosed) backend.send([{ kind: 'S', body: Buffer.alloc(0) }]);
    await backend.waitUntilReady();
    if (backend.isClosed) return;
    const asyncMessages = backend.take().filter(({ kind }) => kind !== 'Z');
    if (asyncMessages.length > 0) this.responder.send(session, asyncMessages);
  }

  /** Resolves when the session's process is idle or has exited. */
  private async waitUntilIdle(backend: Backend): Promise<void> {
    const machine = this.data.server?.machine;
    while (!backend.isClosed && machine?.process(backend.pid).isIdle === false) await backend.waitForData(1);
  }

  /** Schedules a wake-up for the server's next timeout or end of sleep, which follow the virtual clock. */
  private setAlarm(): void {
    const due = processesOf(this.data.server, this.sessions).flatMap(({ state }) => state.due ?? []);
    const { kernel } = this.program;
    if (this.alarm !== null) this.alarm.callback = null;
    this.alarm = null;
    if (due.length === 0) return;
    this.alarm = kernel.after(Math.min(...due) - this.now, () => {
      this.alarm = null;
      this.enqueue(async () => {
        for (const session of [...this.sessions]) {
          const [seen] = processesOf(this.data.server, [session]);
          if (seen !== undefined && (seen.state.due ?? Infinity) <= this.now) await this.wake(seen);
        }
      });
    });
  }

  /** Wakes a session whose timer is due, by sending it SIGALRM, and serves the requests behind its statement. */
  private async wake({ session, backend }: SessionProcess): Promise<void> {
    const machine = this.data.server?.machine;
    // A slow statement has arrived, so its session must not time out as idle.
    if (session.slow !== null) return this.finishSlow(session);
    // If the process had not yet reached its wait after a response, it would count the signal as handled.
    if (session.waitsSince === null) await this.waitUntilIdle(backend);
    // The expired alarm is cleared before the signal, because the handler may set the next one.
    machine?.clear(backend.pid, 'alarm');
    machine?.signal(backend.pid, 'SIGALRM', 'SIGCONT');
    await this.waitUntilIdle(backend);
    if (session.waitsSince !== null || backend.isClosed) await this.awaitAndForwardResponse(session);
    await this.serve(session);
  }

  /** Cancels a session's statement if it is slow or blocked, and serves the requests behind it. */
  private async cancel(pid: number): Promise<void> {
    const session = this.sessions.find((other) => other.backend?.pid === pid);
    if (session === undefined) return;
    if (session.waitsSince === null) return this.finishSlow(session, true);
    this.data.server?.machine.signal(pid, 'SIGINT', 'SIGCONT');
    while (!session.hasResponse) await session.backend?.waitForData(50);
    await this.awaitAndForwardResponse(session);
    await this.serve(session);
  }

  /**
   * Handles a client's disconnect. The server does not notice it while a statement is blocked, so the
   * statement completes and may commit.
   */
  private async disconnect(session: Session): Promise<void> {
    await this.finishSlow(session);
    if (session.waitsSince === null || session.backend?.isClosed !== false) return this.end(session);
    session.isAbandoned = true;
    await session.backend.closeInput();
  }

  private async end(session: Session): Promise<void> {
    this.sessions = this.sessions.filter((other) => other !== session);
    const { backend } = session;
    const machine = this.data.server?.machine;
    // The pid of a process that has already exited may have been reused.
    if (machine === undefined || backend === null || backend.isClosed) return;
    machine.signal(backend.pid, 'SIGTERM', 'SIGCONT');
    // The session's locks are released only when its process has exited.
    while (machine.process(backend.pid).realPid > 0) await backend.waitForData(1);
    backend.close();
  }
}
