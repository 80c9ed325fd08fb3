import type { EventEmitter } from 'node:events';
import { withCode } from '../internal/argument-errors.ts';
import type { ChainProblem } from './certificate-chain.ts';
import { clientBindsSessions } from './resumption-rules.ts';

/** A session as its client stores it. A resumed handshake does not verify the server again. */
export interface ClientSession {
  readonly ticket: string;
  /** The result of verifying the server's certificate chain in the full handshake. */
  readonly problem: ChainProblem | null;
  /** The host that the client wanted to reach, and whether the server was accepted as that host. */
  readonly host: string;
  readonly authorized: boolean;
}

/** The part of a TLS socket that describes its session. */
interface SessionSocket extends EventEmitter {
  readonly authorized: boolean;
  readonly verifyError: (Error & { readonly code?: ChainProblem }) | null;
  readonly _rejectUnauthorized: boolean;
}

function parseSession(data: Buffer): ClientSession | null {
  try {
    const session = JSON.parse(data.toString()) as ClientSession;
    return typeof session.ticket === 'string' ? session : null;
  } catch {
    return null;
  }
}

/**
 * The session that a TLS client can resume: the one that the program has set, and later the server's latest ticket.
 * It makes the socket emit `session` for a ticket, but only once the server is verified.
 */
export class ResumableSession {
  /** The host that the client wants to reach. */
  host = 'localhost';
  /** The latest ticket that the server has sent on this connection. */
  ticket: Buffer | undefined;
  private readonly socket: SessionSocket;
  /** The serialized session that the program has set. */
  private given: Buffer | null = null;
  private isVerified = false;

  constructor(socket: SessionSocket) {
    this.socket = socket;
  }

  /** The serialized session, or null if there is none. */
  get data(): Buffer | null {
    const { ticket, host } = this;
    if (ticket === undefined) return this.given;
    const { authorized, verifyError } = this.socket;
    const problem = verifyError?.code ?? null;
    const session: ClientSession = { ticket: ticket.toString('base64'), problem, host, authorized };
    return Buffer.from(JSON.stringify(session));
  }

  /** The session that the client offers to the server, or null for none. */
  get offer(): ClientSession | null {
    const session = this.given === null ? null : parseSession(this.given);
    if (session === null) return null;
    const fits = session.host === this.host && (session.authorized || !this.socket._rejectUnauthorized);
    return fits || !clientBindsSessions() ? session : null;
  }

  /** Implements `setSession`. */
  set(given: unknown): void {
    const session = typeof given === 'string' ? Buffer.from(given, 'latin1') : given;
    if (!ArrayBuffer.isView(session))
      throw withCode(new TypeError('Session must be a buffer'), 'ERR_INVALID_ARG_TYPE');
    this.given = Buffer.from(session.buffer, session.byteOffset, session.byteLength);
  }

  /** Forgets the session that the program has set, because the server has not resumed it. */
  onFullHandshake(): void {
    this.given = null;
  }

  onTickets(tickets: readonly string[]): void {
    for (const ticket of tickets) {
      this.ticket = Buffer.from(ticket, 'base64');
      if (this.isVerified) this.emit();
    }
  }

  /** Emits the `session` event that was held back, if any. */
  onVerified(): void {
    this.isVerified = true;
    if (this.ticket !== undefined) this.emit();
  }

  private emit(): void {
    if (this.socket.listenerCount('session') > 0) this.socket.emit('session', this.data);
  }
}
