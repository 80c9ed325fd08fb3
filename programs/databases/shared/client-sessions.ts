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
      ...{ activity: 'idle', isInTransaction: false, hasSessionState: false },
    };
    this.all.add(session);
    socket.whenClosed.push(() => this.all.delete(session));
    return session;
  }

  /** A client logs in. Returns false if a fault has terminated the session. */
  logsIn(session: ClientSession): boolean {
    return this.survives(session, 'connect');
  }

  /** A statement has arrived. Returns false if a fault has terminated the session: it must not be executed then. */
  receives(session: ClientSession, statement: string): boolean {
    session.statement = statement;
    session.since = this.program.kernel.now;
    session.activity = 'working';
    session.hasSessionState ||= SESSION_STATE.test(statement);
    const phase = BEGIN.test(statement) ? 'begin' : COMMIT.test(statement) ? 'commit' : null;
    return (phase === null || this.survives(session, phase)) && this.survives(session, 'statement');
  }

  /** The server has finished a statement; its response leaves at `leavesAt`. */
  responds(session: ClientSession, isInTransaction: boolean, leavesAt: Micros): void {
    const { kernel } = this.program;
    session.since = kernel.now;
    session.activity = 'idle';
    session.isInTransaction = isInTransaction;
    const ended = isInTransaction ? this.reach(session, 'transaction') : null;
    if (ended === null) return;
    kernel.after(leavesAt - kernel.now + 1, ended === 'session' ? session.terminate : () => reset(session));
  }

  /** The server has rejected the statement of a session. */
  rejects({ statement }: ClientSession, message: string): void {
    const times = (this.errors.get(message)?.times ?? 0) + 1;
    if (times > 1 || this.errors.size < MAX_ERRORS)
      this.errors.set(message, { message, statement, times, lastAt: this.program.kernel.now });
  }

  /** Terminates one session, if there is any. */
  terminateOne(): void {
    if (this.all.size > 0) this.program.kernel.random.pick([...this.all]).terminate();
  }

  private survives(session: ClientSession, phase: SessionPhase): boolean {
    const ended = this.reach(session, phase);
    // After this step, in which the server executes the statement, and before its response leaves.
    if (ended === 'connection') this.program.kernel.after(1, () => reset(session));
    if (ended === 'session') session.terminate();
    return ended !== 'session';
  }

  private reach({ client }: ClientSession, phase: SessionPhase): 'connection' | 'session' | null {
    this.phases.add(phase);
    return this.program.kernel.out.reach?.(phase, client) ?? null;
  }
}

function reset({ socket }: ClientSession): void {
  if (!socket.destroyed) socket._reset();
}
