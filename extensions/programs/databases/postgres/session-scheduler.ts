import type { Socket } from '../../node/net/socket.ts';
import { acceptPlainOrTls } from '../../node/tls/provided-server.ts';
import { SYSTEM_KEEP_ALIVE } from '../../os/tcp/keep-alive.ts';
import { isProgram } from '../../../../platform/programs/loadable-process.ts';
import type { RunningProgram } from '../../runtime/running-program.ts';
import { statementMicros } from '../../runtime/windows/latencies.ts';
import { ClientSessions } from '../shared/client-sessions.ts';
import { signal } from '../shared/real-process.ts';
import { doubtAssumedRoles, noteSecuredRows, securesRows } from './assumed-roles.ts';
import type { AsyncCommits } from './async-commits.ts';
import type { DatabaseData } from './database-data.ts';
import { logIn } from './login.ts';
import type { Message, StartupPacket } from './messages.ts';
import type { Responder } from './responder.ts';
import { ResponseRelay } from './response-relay.ts';
import { serverTime } from './server-environment.ts';
import { findWokenSession, processesOf, waitUntilIdle } from './session-processes.ts';
import type { SessionProcess } from './session-processes.ts';
import { Session } from './session.ts';
import { asCanceled, beginSlow, canBeSlow, delayCancel } from './slow-statement.ts';
import { statementsIn } from './statements.ts';

/** What the sessions need from the machine that runs their tasks. */
interface SessionTasks {
  /** Runs work on the server as a task of its own, after all earlier tasks. */
  enqueue(work: () => Promise<void>): void;
  /** Records that a transaction may have committed. */
  onCommit(): void;
  /** Checks the invariants, if a transaction may have committed since the last check. */
  checkCommits(): Promise<void>;
}

/**
 * Decides which client session of the real server runs. Only one runs at a time, and a blocked one is stopped with
 * SIGSTOP; otherwise the operating system would decide their order.
 *
 * Between two tasks of `DatabaseMachine`, each session in `sessions` is in one of these states:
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
 * A session is *running* only within a task, while {@link ResponseRelay} waits for it. A session whose
 * backend has closed is removed at the end of the task, after its last messages have been forwarded.
 *
 * A stopped process acts on a signal only once it is continued. SIGTERM, SIGINT and SIGALRM are therefore
 * always followed by SIGCONT, which is harmless if the process is not stopped. In the opposite order, the
 * process would run for an unpredictable time before the signal arrived. These signals are sent through the
 * machine file, which counts them, so that the process does not appear idle before it has handled them. A
 * bare SIGSTOP or SIGCONT runs no handler, and is sent directly.
 */
export class SessionScheduler {
  private readonly data: DatabaseData;
  private readonly program: RunningProgram;
  private readonly asyncCommits: AsyncCommits;
  private readonly tasks: SessionTasks;
  private readonly clients: ClientSessions;
  private readonly relay: ResponseRelay;
  private sessions: Session[] = [];
  private readonly resumed: Session[] = [];
  private sessionCount = 0;

  constructor(
    data: DatabaseData,
    program: RunningProgram,
    asyncCommits: AsyncCommits,
    responder: Responder,
    tasks: SessionTasks,
  ) {
    this.data = data;
    this.program = program;
    this.asyncCommits = asyncCommits;
    this.tasks = tasks;
    this.clients = new ClientSessions(program);
    this.relay = new ResponseRelay(data, program, this.clients, responder, () => tasks.onCommit());
  }

  /** Creates the session of a new connection. Its client's data and disconnect each become a task. */
  accept(socket: Socket): void {
    this.sessionCount += 1;
    const terminate = (): void => this.tasks.enqueue(() => this.terminate(session));
    const session: Session = new Session(this.sessionCount, this.clients.open(socket, terminate));
    socket._keepAlive(SYSTEM_KEEP_ALIVE);
    this.sessions.push(session);
    socket.on('close', () => {
      this.tasks.enqueue(() => this.disconnect(session));
    });
    this.attach(session);
  }

  private attach(session: Session): void {
    acceptPlainOrTls(session.socket, (end) => {
      session.socket = end;
      end.on('data', (data: Buffer) => {
        session.receive(data);
        this.tasks.enqueue(() => this.serve(session));
      });
    });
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
      const { server } = this.data;
      if (server !== null && statements.some(securesRows)) {
        await noteSecuredRows(server, session.user, statements);
        await doubtAssumedRoles(this.program, server);
      }
      const { kernel } = this.program;
      const micros = session.socket.destroyed ? 0 : statementMicros(kernel);
      const finish = (): void => this.tasks.enqueue(() => this.finishSlow(session));
      if (micros === 0 || !canBeSlow(exchange, statements)) await this.execute(session, exchange);
      else beginSlow(session, exchange, kernel.after(micros, finish));
    }
  }

  private async execute(session: Session, exchange: readonly Message[]): Promise<void> {
    await this.tasks.checkCommits();
    await this.asyncCommits.holdIfAsync(exchange);
    session.backend?.send(exchange);
    await this.relay.awaitAndForwardResponse(session);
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

  /** Handles the packets before a login: requests for encryption or to cancel, and the startup message. */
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
        if (delayCancel(this.program.kernel, target, () => this.tasks.enqueue(cancel)))
          session.socket.allowHalfOpen = true;
        else await cancel();
      }
      if (packet.kind === 'start') await this.start(session, packet);
    }
  }

  private async start(session: Session, packet: StartupPacket & { readonly kind: 'start' }): Promise<void> {
    const { data, program, asyncCommits, relay } = this;
    const hasResponse = await logIn(session, packet, { data, program, asyncCommits, relay });
    if (hasResponse && this.clients.onLogin(session.client)) relay.forwardResponse(session);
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

  /**
   * Resumes the blocked sessions that another process has woken, one by one in the order in which they
   * blocked, until none is left. A resumed session may wake further ones.
   */
  async resumeBlocked(): Promise<void> {
    do for (const session of this.resumed.splice(0)) await this.serve(session);
    while (await this.resumeNext());
  }

  /**
   * Completes the statement of the longest-blocked session that another process has woken and that has at least
   * `signals` unhandled signals. Returns whether there was such a session. Its client's queued requests wait for
   * {@link resumeBlocked}, because they would race with a standby's replay.
   */
  async resumeNext(signals = 0): Promise<boolean> {
    const next = findWokenSession(this.data.server, this.sessions, signals);
    if (next === null) return false;
    await this.tasks.checkCommits();
    signal(next.state.realPid, 'SIGCONT');
    await this.relay.awaitAndForwardResponse(next.session);
    this.resumed.push(next.session);
    return true;
  }

  /** Whether a resumed session may have requests that {@link resumeBlocked} has yet to serve. */
  get hasResumed(): boolean {
    return this.resumed.length > 0;
  }

  /** Whether all sessions that are not stopped have reacted to the signals of other processes. */
  haveHandledSignals(): boolean {
    return processesOf(this.data.server, this.sessions).every(
      ({ session, state }) => session.waitsSince !== null || state.isIdle,
    );
  }

  /**
   * Forwards the messages that idle sessions receive, such as notifications and termination errors, and
   * removes closed sessions.
   */
  async deliverAsyncMessages(): Promise<void> {
    for (const { session, backend, state } of processesOf(this.data.server, this.sessions)) {
      if (backend.isReady && state.wasWoken) await this.relay.forwardAsyncMessages(session, backend);
    }
    for (const session of this.sessions.filter(({ backend }) => backend?.isClosed === true)) {
      this.relay.forwardLastMessages(session);
      this.sessions = this.sessions.filter((other) => other !== session);
    }
  }

  /** Returns the server's time of the next timeout or end of sleep in any session, or null if there is none. */
  nextDue(): number | null {
    const due = processesOf(this.data.server, this.sessions).flatMap(({ state }) => state.due ?? []);
    return due.length === 0 ? null : Math.min(...due);
  }

  /** Wakes the sessions whose timers are due, in the order in which they connected. */
  async wakeDue(): Promise<void> {
    for (const session of [...this.sessions]) {
      const [seen] = processesOf(this.data.server, [session]);
      if (seen !== undefined && (seen.state.due ?? Infinity) <= serverTime(this.program))
        await this.wake(seen);
    }
  }

  /** Wakes a session whose timer is due, by sending it SIGALRM, and serves the requests behind its statement. */
  private async wake({ session, backend }: SessionProcess): Promise<void> {
    const machine = this.data.server?.machine;
    // A slow statement has arrived, so its session must not time out as idle.
    if (session.slow !== null) return this.finishSlow(session);
    // If the process had not yet reached its wait after a response, it would count the signal as handled.
    if (session.waitsSince === null) await waitUntilIdle(this.data.server, backend);
    // The expired alarm is cleared before the signal, because the handler may set the next one.
    machine?.clear(backend.pid, 'alarm');
    machine?.signal(backend.pid, 'SIGALRM', 'SIGCONT');
    await waitUntilIdle(this.data.server, backend);
    if (session.waitsSince !== null || backend.isClosed) await this.relay.awaitAndForwardResponse(session);
    await this.serve(session);
  }

  /** Cancels a session's statement if it is slow or blocked, and serves the requests behind it. */
  private async cancel(pid: number): Promise<void> {
    const session = this.sessions.find((other) => other.backend?.pid === pid);
    if (session === undefined) return;
    if (session.waitsSince === null) return this.finishSlow(session, true);
    this.data.server?.machine.signal(pid, 'SIGINT', 'SIGCONT');
    while (!session.hasResponse) await session.backend?.waitForData(50);
    await this.relay.awaitAndForwardResponse(session);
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

  /** Ends all sessions, which rolls back their uncommitted work. */
  async endAll(): Promise<void> {
    for (const session of [...this.sessions]) await this.end(session);
  }

  /** Closes the connections to the backends of a server that has been killed. */
  closeBackends(): void {
    for (const { backend } of this.sessions) backend?.close();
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
