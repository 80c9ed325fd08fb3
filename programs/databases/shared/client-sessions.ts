import type { Micros, NodeIndex, SessionPhase } from '../../../sim/index.ts';
import type { Socket } from '../../node/net/socket.ts';
import { nodeOf } from '../../os/tcp/addresses.ts';
import type { RunningProgram } from '../../runtime/running-program.ts';

const BEGIN = /^\s*(?:begin|start\s+transaction|multi)\b/i;
const COMMIT = /^\s*(?:commit|end|exec)\b/i;

/** Statements after which a client has a reason to keep its connection: subscriptions, and locks of the session. */
const SESSION_STATE =
  /^\s*(?:listen|[ps]?subscribe)\b|\b(?:pg_(?:try_)?advisory_lock(?:_shared)?|get_lock)\s*\(/i;

/** Distinct errors that are counted. */
const MAX_ERRORS = 100;

/** The delay of a reset that truncates a response: longer than any server takes for a statement that does not wait. */
const TRUNCATION_MICROS = 5000;

/** What is known of the session of one client. Times are those of the server's clock. */
export interface ClientSession {
  /** The TCP socket, also if the session is encrypted. */
  readonly socket: Socket;
  readonly client: NodeIndex;
  readonly clientPort: number;
  /** Has the server end the session, as an administrator would. */
  readonly terminate: () => void;
  /** The last statement that has arrived, and when it did or was answered. */
  statement: string;
  since: Micros;
  /** The error with which the server has rejected that statement; null for none. */
  error: string | null;
  /** The number of the event in which the server has last responded. */
  respondedIn: number;
  activity: 'idle' | 'working' | 'waits for a lock';
  isInTransaction: boolean;
  hasSessionState: boolean;
}

/** An error with which the server has responded. */
export interface RepeatedError {
  readonly message: string;
  readonly statement: string;
  readonly times: number;
  readonly lastAt: Micros;
}

const byProgram = new WeakMap<RunningProgram, ClientSessions>();

/** The sessions of a database server; undefined for any other program. */
export function sessionsOf(program: RunningProgram | undefined): ClientSessions | undefined {
  return program && byProgram.get(program);
}

/** Follows the sessions of one start of any database server: faults are aimed at their phases, and reports name them. */
export class ClientSessions {
  readonly all = new Set<ClientSession>();
  /** The phases that any session has reached. */
  readonly phases = new Set<SessionPhase>();
  readonly errors = new Map<string, RepeatedError>();
  private readonly program: RunningProgram;

  constructor(program: RunningProgram) {
    this.program = program;
    byProgram.set(program, this);
  }

  open(socket: Socket, terminate = (): void => void socket.destroy()): ClientSession {
    const { kernel } = this.program;
    const session: ClientSession = {
      ...{ socket, terminate, client: nodeOf(kernel, socket.remoteAddress ?? '') ?? kernel.self },
      ...{ clientPort: socket.remotePort ?? 0, statement: '', since: kernel.now },
      ...{ error: null, respondedIn: kernel.event },
      ...{ activity: 'idle', isInTransaction: false, hasSessionState: false },
    };
    this.all.add(session);
    socket.whenClosed.push(() => this.all.delete(session));
    return session;
  }

  /** A client logs in. Returns false if a fault has terminated the session. */
  onLogin(session: ClientSession): boolean {
    return this.survivesPhase(session, 'connect');
  }

  /** A statement has arrived. Returns false if a fault has terminated the session: it must not be executed then. */
  onStatement(session: ClientSession, statement: string): boolean {
    session.statement = statement;
    session.error = null;
    session.since = this.program.kernel.now;
    session.activity = 'working';
    session.hasSessionState ||= SESSION_STATE.test(statement);
    const phase = BEGIN.test(statement) ? 'begin' : COMMIT.test(statement) ? 'commit' : null;
    return (phase === null || this.survivesPhase(session, phase)) && this.survivesPhase(session, 'statement');
  }

  /** The server has finished a statement; its response leaves at `leavesAt`. */
  onResponse(session: ClientSession, isInTransaction: boolean, leavesAt: Micros): void {
    const { kernel } = this.program;
    session.since = kernel.now;
    session.respondedIn = kernel.event;
    session.activity = 'idle';
    session.isInTransaction = isInTransaction;
    const ended = isInTransaction ? this.reachPhase(session, 'transaction') : null;
    if (ended === null) return;
    kernel.after(leavesAt - kernel.now + 1, ended === 'session' ? session.terminate : () => reset(session));
  }

  /** The server has rejected a statement of a session: the last one, unless the client sends several at once. */
  onError(session: ClientSession, message: string, statement = session.statement): void {
    if (statement === session.statement) session.error = message;
    const times = (this.errors.get(message)?.times ?? 0) + 1;
    if (times > 1 || this.errors.size < MAX_ERRORS)
      this.errors.set(message, { message, statement, times, lastAt: this.program.kernel.now });
  }

  /** Terminates one session, if there is any. */
  terminateOne(): void {
    if (this.all.size > 0) this.program.kernel.random.pick([...this.all]).terminate();
  }

  private survivesPhase(session: ClientSession, phase: SessionPhase): boolean {
    const ended = this.reachPhase(session, phase);
    if (ended === 'connection') this.loseResponse(session);
    if (ended === 'session') session.terminate();
    return ended !== 'session';
  }

  /** Resets the connection after this step, in which the server executes the statement: before its response, or within it. */
  private loseResponse(session: ClientSession): void {
    const { kernel } = this.program;
    const connection = kernel.random.chance(0.5)
      ? kernel.ports.established.find(
          ({ side, peer, sender }) =>
            side === 'server' && peer === session.client && sender === session.clientPort,
        )
      : undefined;
    connection?.truncate();
    kernel.after(connection === undefined ? 1 : TRUNCATION_MICROS, () => reset(session));
  }

  private reachPhase({ client }: ClientSession, phase: SessionPhase): 'connection' | 'session' | null {
    this.phases.add(phase);
    return this.program.kernel.out.reach?.(phase, client) ?? null;
  }
}

function reset({ socket }: ClientSession): void {
  if (!socket.destroyed) socket._reset();
}
