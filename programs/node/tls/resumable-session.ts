import type { EventEmitter } from 'node:events';
import { withCode } from '../internal/argument-errors.ts';

/**
 * The session that a TLS client can resume: the one that the program has set, and later the server's latest ticket.
 * It makes the socket emit `session` for a ticket, but only once the server is verified.
 */
export class ResumableSession {
  /** The serialized session, or null if there is none. */
  data: Buffer | null = null;
  /** The latest ticket that the server has sent on this connection. */
  ticket: Buffer | undefined;
  private readonly socket: EventEmitter;
  private isVerified = false;
  /** The latest ticket whose `session` event is held back. */
  private pending: Buffer | null = null;

  constructor(socket: EventEmitter) {
    this.socket = socket;
  }

  /** Implements `setSession`. */
  set(given: unknown): void {
    const session = typeof given === 'string' ? Buffer.from(given, 'latin1') : given;
    if (!ArrayBuffer.isView(session))
      throw withCode(new TypeError('Session must be a buffer'), 'ERR_INVALID_ARG_TYPE');
    this.data = Buffer.from(session.buffer, session.byteOffset, session.byteLength);
  }

  /** Forgets the session that the program has set, because the server has not resumed it. */
  onFullHandshake(): void {
    this.data = this.ticket ?? null;
  }

  onTickets(tickets: readonly string[]): void {
    for (const ticket of tickets) {
      const session = Buffer.from(ticket, 'base64');
      this.data = session;
      this.ticket = session;
      if (this.isVerified) this.emit(session);
      else this.pending = session;
    }
  }

  /** Emits the `session` event that was held back, if any. */
  onVerified(): void {
    const { pending } = this;
    this.isVerified = true;
    this.pending = null;
    if (pending !== null) this.emit(pending);
  }

  private emit(session: Buffer): void {
    if (this.socket.listenerCount('session') > 0) this.socket.emit('session', session);
  }
}
