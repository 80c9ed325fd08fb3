import { ImpureProcessError } from '../../../../sim/index.ts';
import type { RunningProgram } from '../../runtime/running-program.ts';
import type { ClientSessions } from '../shared/client-sessions.ts';
import { signal } from '../shared/real-process.ts';
import type { Backend } from './backend.ts';
import type { DatabaseData } from './database-data.ts';
import { MENTIONS_KEEP_ALIVE, setKeepAlive } from './keep-alive-settings.ts';
import type { Responder } from './responder.ts';
import { serverTime } from './server-environment.ts';
import { waitUntilIdle } from './session-processes.ts';
import type { Session } from './session.ts';
import { StatementTrace } from './statement-trace.ts';
import { errorField, statementsIn } from './statements.ts';

/**
 * The initial and maximum real time to wait for a response before checking whether the session is blocked, in
 * milliseconds.
 */
const TIMEOUT_MS = { first: 1, max: 50 };

/** The errors that a client of replication gets only because of the simulated server's settings. */
const LACKS_REPLICATION =
  /^(?:logical decoding requires|replication slots can only be used if) "?wal_level|exceeds "?max_wal_senders/;

/**
 * Waits for the messages of a running session's backend, records them, and passes them to the responder. If the
 * backend blocks instead, its process is stopped, until `SessionScheduler` continues it.
 */
export class ResponseRelay {
  private readonly data: DatabaseData;
  private readonly program: RunningProgram;
  private readonly clients: ClientSessions;
  private readonly responder: Responder;
  private readonly onCommit: () => void;
  private readonly trace: StatementTrace;

  /** Creates a relay. `onCommit` is called for each response after which a transaction may have committed. */
  constructor(
    data: DatabaseData,
    program: RunningProgram,
    clients: ClientSessions,
    responder: Responder,
    onCommit: () => void,
  ) {
    this.data = data;
    this.program = program;
    this.clients = clients;
    this.responder = responder;
    this.onCommit = onCommit;
    this.trace = new StatementTrace(program, data, clients);
  }

  /** Forwards the backend's response once it is complete, unless the backend blocks. */
  async awaitAndForwardResponse(session: Session): Promise<void> {
    if (!(await this.waitForResponse(session))) return;
    this.forwardResponse(session);
    // The server now reads the end of its input, and rolls back an open transaction.
    if (session.isAbandoned) await session.backend?.waitUntilClosed();
  }

  /**
   * Waits for the server's response and returns true, or stops the backend and returns false if it is
   * blocked.
   */
  async waitForResponse(session: Session): Promise<boolean> {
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
      if (session.waitsSince === null && waitsFor === 'others') this.trace.recordWait(session);
      if (waitsFor === 'others') session.client.activity = 'waits for a lock';
      session.waitsSince ??= serverTime(this.program);
      // A procedure can commit before it blocks.
      this.data.changes.mayHaveChanged = true;
      return false;
    }
    session.waitsSince = null;
    return true;
  }

  /** Traces the backend's response and forwards it to the client. */
  forwardResponse(session: Session): void {
    const statements = statementsIn(session.lastSent, session.prepared);
    this.trace.record(session, statements);
    if (session.backend?.isReady === true && String(session.backend.messages.at(-1)?.body) === 'I')
      this.onCommit();
    const messages = session.backend?.take() ?? [];
    this.data.changes.onResponse(session, statements, messages);
    this.responder.send(session, messages);
    const [error, last] = [messages.find(({ kind }) => kind === 'E'), messages.at(-1)];
    const { client } = session;
    if (error !== undefined) this.onError(client, errorField(error.body, 'M'));
    else if (MENTIONS_KEEP_ALIVE.test(client.statement)) {
      if (/\balter\s/i.test(client.statement)) this.data.mayStoreKeepAlive = true;
      else setKeepAlive(session, client.statement);
    }
    if (last?.kind === 'Z') this.clients.onResponse(client, String(last.body) !== 'I', session.respondsAt);
  }

  private onError(client: Session['client'], message: string): void {
    this.clients.onError(client, message);
    if (!LACKS_REPLICATION.test(message)) return;
    const text = `a client of ${this.program.name} uses a replication slot or connection, which postgres() does not simulate. Replace that client in the simulation, or let it poll a table.`;
    throw new ImpureProcessError('call', text, new Error(message));
  }

  /** Forwards the messages that an idle session has received since another process woke it. */
  async forwardAsyncMessages(session: Session, backend: Backend): Promise<void> {
    this.data.server?.machine.clear(backend.pid, 'called');
    await waitUntilIdle(this.data.server, backend);
    // The backend's pending messages arrive before its response to this Sync.
    if (!backend.isClosed) backend.send([{ kind: 'S', body: Buffer.alloc(0) }]);
    await backend.waitUntilReady();
    if (backend.isClosed) return;
    const asyncMessages = backend.take().filter(({ kind }) => kind !== 'Z');
    if (asyncMessages.length > 0) this.responder.send(session, asyncMessages);
  }

  /** Forwards the last messages of a backend that has closed, after which the client's connection ends. */
  forwardLastMessages(session: Session): void {
    this.responder.send(session, session.backend?.take() ?? []);
  }
}
