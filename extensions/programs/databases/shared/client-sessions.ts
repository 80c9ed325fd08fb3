import type { Micros, NodeIndex, SessionPhase } from '../../../../sim/index.ts';
import type { Socket } from '../../node/net/socket.ts';
import { nodeOf } from '../../os/tcp/addresses.ts';
import type { RunningProgram } from '../../runtime/running-program.ts';
import { recordCommittedWrite } from './committed-writes.ts';
import { matchesPattern } from './statement-pattern.ts';
import { trackSubscription } from './subscriptions.ts';

const BEGIN = /^\s*(?:begin|start\s+transaction|multi)\b/i;
const COMMIT = /^\s*(?:commit|end|exec)\b/i;
const ROLLBACK = /^\s*(?:rollback|abort|discard)\b/i;
const SQL_WRITE = /(?<!\bfor\s+|\bkey\s+)\b(?:insert|update|delete|merge|replace|truncate|call)\s/i;

/**
 * Matches statements that give a client a reason to keep its connection: subscriptions and session-level
 * locks.
 */
const SESSION_STATE =
  /^\s*(?:listen|[ps]?subscribe)\b|\b(?:pg_(?:try_)?advisory_lock(?:_shared)?|get_lock)\s*\(/i;

/** The maximum number of distinct errors that are counted. */
const MAX_ERRORS = 100;

/**
 * The delay of a reset that truncates a response, in microseconds. It is longer than any server takes for a
 * statement that does not block.
 */
const TRUNCATION_MICROS = 5000;

/** The state of one client's database session. Times are on the server's clock. */
export interface ClientSession {
  /** The underlying TCP socket, even if the session is encrypted. */
  readonly socket: Socket;
  readonly client: NodeIndex;
  readonly clientPort: number;
  /** Makes the server terminate the session, as an administrator would. */
  readonly terminate: () => void;
  /** The last statement received. `since` is the time at which it arrived or completed. */
  statement: string;
  since: Micros;
  /** The error with which the server rejected the last statement, or null. */
  error: string | null;
  /** The event number of the server's last response. */
  respondedIn: number;
  activity: 'idle' | 'working' | 'waits for a lock';
  isInTransaction: boolean;
  hasSessionState: boolean;
}

/** A server error, with its statement, its number of occurrences and the time of the last one. */
export interface RepeatedError {
  readonly message: string;
  readonly statement: string;
  readonly times: number;
  readonly lastAt: Micros;
}

const byProgram = new WeakMap<RunningProgram, ClientSessions>();

/** Returns the sessions of a database server, or undefined for any other program. */
export function sessionsOf(program: RunningProgram | undefined): ClientSessions | undefined {
  return program && byProgram.get(program);
}

/**
 * Tracks the client sessions of a database server from its start to its exit. Faults can be triggered by what
 * a session is doing, such as beginning or committing a transaction, and failure reports describe the
 * sessions.
 */
export class ClientSessions {
  readonly all = new Set<ClientSession>();
  /**
   * The phases, such as `begin` or `commit`, that at least one session has reached. Faults can be triggered
   * by a phase.
   */
  readonly phases = new Set<SessionPhase>();
  readonly errors = new Map<string, RepeatedError>();
  /** Called for each write and each commit. */
  onWrite: ((session: ClientSession, isCommit: boolean) => void) | null = null;
  private readonly program: RunningProgram;
  /** The sessions that have sent a write which is not yet committed or rolled back. */
  private readonly writers = new WeakSet<ClientSession>();

  constructor(program: RunningProgram) {
    this.program = program;
    byProgram.set(program, this);
  }

  open(socket: Socket, terminate = (): void => void socket.destroy()): ClientSession {
    const { kernel } = this.program;
    const session: ClientSession = {
      socket,
      terminate,
      client: nodeOf(kernel, socket.remoteAddress ?? '') ?? kernel.self,
      clientPort: socket.remotePort ?? 0,
      statement: '',
      since: kernel.now,
      error: null,
      respondedIn: kernel.event,
      activity: 'idle',
      isInTransaction: false,
      hasSessionState: false,
    };
    this.all.add(session);
    socket.whenClosed.push(() => this.all.delete(session));
    return session;
  }

  /** Records a client's login. Returns false if a fault has terminated the session. */
  onLogin(session: ClientSession): boolean {
    return this.survivesPhase(session, 'connect');
  }

  /**
   * Records the arrival of a statement. Returns false if a fault has terminated the session, in which case
   * the statement must not be executed.
   */
  onStatement(
    session: ClientSession,
    statement: string,
    writes = (): boolean => SQL_WRITE.test(statement),
  ): boolean {
    session.statement = statement;
    session.error = null;
    session.since = this.program.kernel.now;
    session.activity = 'working';
    session.hasSessionState ||= SESSION_STATE.test(statement);
    trackSubscription(this.program.kernel, session);
    const phase = BEGIN.test(statement) ? 'begin' : COMMIT.test(statement) ? 'commit' : null;
    const isWrite = writes();
    if (isWrite) this.writers.add(session);
    if (phase === 'commit' || isWrite) this.onWrite?.(session, phase === 'commit');
    return (phase === null || this.survivesPhase(session, phase)) && this.survivesPhase(session, 'statement');
  }

  /** Records that the server has finished a statement, whose response is sent at `leavesAt`. */
  onResponse(session: ClientSession, isInTransaction: boolean, leavesAt: Micros): void {
    const { kernel } = this.program;
    session.since = kernel.now;
    session.respondedIn = kernel.event;
    session.activity = 'idle';
    session.isInTransaction = isInTransaction;
    const hasEndedWrite = !isInTransaction && this.writers.delete(session);
    if (hasEndedWrite && session.error === null && !ROLLBACK.test(session.statement))
      recordCommittedWrite(this.program);
    const ended = isInTransaction ? this.reachPhase(session, 'transaction') : null;
    if (ended === null) return;
    kernel.after(leavesAt - kernel.now + 1, ended === 'session' ? session.terminate : () => reset(session));
  }

  /** Records that the server has rejected a statement. By default, this is the session's last one. */
  onError(session: ClientSession, message: string, statement = session.statement): void {
    if (statement === session.statement) session.error = message;
    const times = (this.errors.get(message)?.times ?? 0) + 1;
    if (times > 1 || this.errors.size < MAX_ERRORS)
      this.errors.set(message, { message, statement, times, lastAt: this.program.kernel.now });
  }

  /** Whether another session of the same client is in a transaction. */
  hasOtherTransaction(session: ClientSession): boolean {
    return [...this.all].some(
      (other) => other !== session && other.client === session.client && other.isInTransaction,
    );
  }

  /** Terminates a randomly chosen session, if there is any. */
  terminateOne(): void {
    if (this.all.size > 0) this.program.kernel.random.pick([...this.all]).terminate();
  }

  private survivesPhase(session: ClientSession, phase: SessionPhase): boolean {
    const ended = this.reachPhase(session, phase);
    if (ended === 'connection') this.loseResponse(session);
    if (ended === 'session') session.terminate();
    return ended !== 'session';
  }

  /**
   * Resets the connection after the server has executed the statement, either before its response or partway
   * through it.
   */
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

  private reachPhase(
    { client, statement }: ClientSession,
    phase: SessionPhase,
  ): 'connection' | 'session' | null {
    this.phases.add(phase);
    return (
      this.program.kernel.out.reach?.(phase, client, (pattern) => matchesPattern(statement, pattern)) ?? null
    );
  }
}

function reset({ socket }: ClientSession): void {
  if (!socket.destroyed) socket._reset();
}
