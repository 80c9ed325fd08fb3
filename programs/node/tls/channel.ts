import type { Duplex } from 'node:stream';
import { Socket } from '../net/socket.ts';
import type { Bytes, Transport, User } from '../../os/tcp/connection.ts';
import { decoded, encoded, isHandshake } from './handshake.ts';
import type { Handshake } from './handshake.ts';
import type { KeepAliveSettings } from '../../os/tcp/keep-alive.ts';

/** Who agrees with the other end on a secure connection. */
export interface Negotiator {
  take(message: Handshake, channel: Channel): void;
  /** The other end does not speak TLS: this has come from it. */
  foreign(data: Buffer, channel: Channel): void;
}

const NOTHING = Buffer.alloc(0);

/** A connection above another stream: first messages of the handshake go over it, and then the data as it is. */
export class Channel implements Transport {
  private readonly stream: Duplex;
  /** Null: this end has not begun. */
  private negotiator: Negotiator | null = null;
  private user: User | null = null;
  /** The beginning of a message. */
  private part: Buffer = NOTHING;
  /** What comes is data. */
  private isOpen = false;
  /** Data can be sent. */
  private isSecure = false;
  private isEnding = false;
  /** Says what comes before the data of this end: at the latest when it writes. */
  private last: (() => void) | null = null;
  /** Written before it could be sent. */
  private waiting: Buffer | null = null;

  /** @param lost is called when the stream has failed, or is closed before its end */
  constructor(stream: Duplex, lost: (error?: Error) => void) {
    this.stream = stream;
    // The socket above says when nothing more is written.
    stream.allowHalfOpen = true;
    let hasEnded = false;
    const ended = (): void => {
      hasEnded = true;
      this.user?.ended();
    };
    if (stream instanceof Socket) this.part = stream.divertTo({ received: (data) => this.take(data), ended });
    else {
      stream.on('data', (data: Buffer) => this.take(data) || stream.pause()).on('end', ended);
      stream.resume();
    }
    stream.on('drain', () => this.user?.drained());
    stream.on('error', (error) => {
      if (this.user !== null) lost(error);
    });
    stream.on('close', () => {
      if (this.user !== null && !hasEnded) lost();
    });
  }

  /** Whether something waits until the connection is secure. */
  get hasWaiting(): boolean {
    return this.waiting !== null;
  }

  get queued(): number {
    return this.stream instanceof Socket ? this.stream.queued : 0;
  }

  keepAlive(settings: KeepAliveSettings | null): void {
    (this.stream as { _keepAlive?(settings: KeepAliveSettings | null): void })._keepAlive?.(settings);
  }

  use(user: User): void {
    this.user = user;
  }

  /** Begins with the handshake. */
  begin(negotiator: Negotiator): void {
    this.negotiator = negotiator;
    if (this.part.length > 0) process.nextTick(() => this.isOpen || this.take(NOTHING));
  }

  send(message: Handshake): void {
    this.stream.write(encoded(message));
  }

  /** Only this is left to be said. An end that is closed before does not say it. */
  saysLast(say: () => void): void {
    this.last = say;
  }

  /** From now on, data can be sent. */
  secure(): void {
    const { waiting, last } = this;
    if (this.isSecure) return;
    this.isSecure = true;
    this.waiting = null;
    this.last = null;
    last?.();
    if (waiting !== null && this.stream.write(waiting)) this.user?.drained();
    if (this.isEnding) this.stream.end();
  }

  /** From now on, what comes is data. */
  open(): void {
    this.isOpen = true;
  }

  write(given: Bytes): boolean {
    const data = typeof given === 'string' ? Buffer.from(given, 'latin1') : given;
    if (this.last !== null) this.secure();
    if (this.isSecure) return this.stream.write(data);
    this.waiting = data;
    return false;
  }

  end(): void {
    if (this.last !== null) this.secure();
    this.isEnding = true;
    if (this.isSecure) this.stream.end();
  }

  resume(): void {
    if (this.stream instanceof Socket) this.stream._read();
    else this.stream.resume();
  }

  /** What was written still arrives, as far as the stream can do that. */
  close(): void {
    this.user = null;
    const { stream } = this;
    if (stream instanceof Socket && !stream.connecting) stream.destroySoon();
    else stream.destroy();
  }

  reset(): void {
    const { stream } = this;
    if (stream instanceof Socket) stream._reset();
    else stream.destroy();
  }

  /** Returns whether more is welcome. */
  private take(data: Buffer): boolean {
    const content = this.isOpen ? data : this.negotiate(data);
    return content.length === 0 || this.user?.received(content) !== false;
  }

  /** Handles what has come of the handshake. Returns the data that came with its end. */
  private negotiate(data: Buffer): Buffer {
    this.part = Buffer.concat([this.part, data]);
    while (!this.isOpen && this.user !== null && this.negotiator !== null) {
      if (!isHandshake(this.part)) {
        this.negotiator.foreign(this.part, this);
        return NOTHING;
      }
      const next = decoded(this.part);
      if (next === null) return NOTHING;
      this.part = next.rest;
      this.negotiator.take(next.message, this);
    }
    return this.isOpen ? this.part : NOTHING;
  }
}
