import type { Duplex } from 'node:stream';
import { Socket } from '../net/socket.ts';
import type { Bytes, Transport, ConnectionUser } from '../../os/tcp/transport.ts';
import { decodeHandshake, encodeHandshake, isHandshake, isRealTls } from './handshake.ts';
import { unsupported } from '../unsupported/unsupported.ts';
import type { Handshake } from './handshake.ts';
import type { KeepAliveSettings } from '../../os/tcp/keep-alive.ts';

/** The client's or server's side of a handshake. */
export interface Negotiator {
  /** Handles one complete handshake message from the peer. */
  receive(message: Handshake, channel: TlsChannel): void;
  /** Called with data from a peer that does not speak TLS. */
  handleNonTlsData(data: Buffer, channel: TlsChannel): void;
}

const EMPTY_BUFFER = Buffer.alloc(0);

/** The handshake would fail, and the program would get the blame. */
function refuseRealTls(): never {
  const hint = 'Connect the two without TLS, because only Go programs really encrypt.';
  return unsupported('TLS with a peer that is no Node program', hint, refuseRealTls);
}

/**
 * Simulated TLS over a stream: handshake messages first, then the application data unencrypted.
 *
 * The two directions change from handshake to application data independently, and never change back:
 *
 * - Incoming bytes are buffered until `begin`, go to the negotiator as handshake messages until `open`, and
 *   then go to the user, which is the TLS socket.
 * - Outgoing application data is held back until `secure`, and then goes directly to the stream.
 *
 * The TLS socket calls `use` and then `begin`. The negotiator calls `send` for its messages, and completes the
 * handshake with `deferFinished`, the socket's `onSecure` callback and `secure`, in this order. If the program
 * destroys the socket in that callback, `secure` is skipped and the peer never gets the Finished message. If it
 * writes or ends there, `secure` runs early, so that the Finished message precedes the data.
 *
 * The negotiator calls `open` once the peer's last handshake message has arrived. That is before `secure` on a
 * server and on a client before TLS 1.3, and after `secure` on a TLS 1.3 client.
 *
 * `write`, `end` and `close` may be called at any stage. After `close`, the user is not notified of anything.
 */
export class TlsChannel implements Transport {
  private readonly stream: Duplex;
  /** This end's side of the handshake, or null until the handshake starts. */
  private negotiator: Negotiator | null = null;
  /** The receiver of application data and stream events. Null before `use` and after `close`. */
  private user: ConnectionUser | null = null;
  /** The received bytes that have not been decoded as handshake messages. Unused once the channel is open. */
  private partialMessage: Buffer = EMPTY_BUFFER;
  /** Whether incoming bytes are application data rather than handshake messages. */
  private isOpen = false;
  /** Whether application data may be sent. */
  private isSecure = false;
  /** Whether `end` has been called. Before the channel is secure, ending the stream is left to `secure`. */
  private isEnding = false;
  /**
   * The deferred function that sends this end's last handshake message. It runs before the first write at the
   * latest.
   */
  private deferredFinished: (() => void) | null = null;
  /** The data of the single write that may precede `secure`, or null. See {@link TlsChannel.write}. */
  private pendingWrite: Buffer | null = null;

  /** @param onLost called if the stream fails, or closes without having ended */
  constructor(stream: Duplex, onLost: (error?: Error) => void) {
    this.stream = stream;
    // The TLS socket decides when the writable side ends.
    stream.allowHalfOpen = true;
    let hasEnded = false;
    const ended = (): void => {
      hasEnded = true;
      this.user?.ended();
    };
    if (stream instanceof Socket)
      this.partialMessage = stream.divertTo({ received: (data) => this.receive(data), ended });
    else {
      stream.on('data', (data: Buffer) => this.receive(data) || stream.pause()).on('end', ended);
      stream.resume();
    }
    stream.on('drain', () => this.user?.drained());
    stream.on('error', (error) => {
      if (this.user !== null) onLost(error);
    });
    stream.on('close', () => {
      if (this.user !== null && !hasEnded) onLost();
    });
  }

  /** Whether a write is waiting for the handshake. */
  get hasPendingWrite(): boolean {
    return this.pendingWrite !== null;
  }

  get queued(): number {
    return this.stream instanceof Socket ? this.stream.queued : 0;
  }

  keepAlive(settings: KeepAliveSettings | null): void {
    (this.stream as { _keepAlive?(settings: KeepAliveSettings | null): void })._keepAlive?.(settings);
  }

  use(user: ConnectionUser): void {
    this.user = user;
  }

  /** Passes incoming handshake messages to `negotiator` from now on. Bytes that came earlier follow in the next tick. */
  begin(negotiator: Negotiator): void {
    this.negotiator = negotiator;
    if (this.partialMessage.length > 0) process.nextTick(() => this.isOpen || this.receive(EMPTY_BUFFER));
  }

  /** Sends a handshake message or an alert immediately, whether or not the channel is secure. */
  send(message: Handshake): void {
    this.stream.write(encodeHandshake(message));
  }

  /** Stores the function that sends this end's Finished message, for `secure` to call. It is not called if this end closes first. */
  deferFinished(sendFinished: () => void): void {
    this.deferredFinished = sendFinished;
  }

  /** Sends the deferred handshake message and any waiting data, and allows writes. */
  secure(): void {
    const { pendingWrite, deferredFinished } = this;
    if (this.isSecure) return;
    this.isSecure = true;
    this.pendingWrite = null;
    this.deferredFinished = null;
    deferredFinished?.();
    if (pendingWrite !== null && this.stream.write(pendingWrite)) this.user?.drained();
    if (this.isEnding) this.stream.end();
  }

  /** Treats all further incoming bytes as application data. */
  open(): void {
    this.isOpen = true;
  }

  /**
   * Sends application data, and returns whether there is room for more. Before the channel is secure, it stores
   * the data and returns false. The caller must then not write again until `drained` is called, because a second
   * write would replace the first. A socket obeys this rule, since a Writable has one `_write` in progress at most.
   */
  write(given: Bytes): boolean {
    const data = typeof given === 'string' ? Buffer.from(given, 'latin1') : given;
    if (this.deferredFinished !== null) this.secure();
    if (this.isSecure) return this.stream.write(data);
    this.pendingWrite = data;
    return false;
  }

  end(): void {
    if (this.deferredFinished !== null) this.secure();
    this.isEnding = true;
    if (this.isSecure) this.stream.end();
  }

  resume(): void {
    if (this.stream instanceof Socket) this.stream._read();
    else this.stream.resume();
  }

  /** Closes the stream, after flushing written data if it is a connected socket. */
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

  /** Handles incoming bytes. Returns false for backpressure. */
  private receive(data: Buffer): boolean {
    const content = this.isOpen ? data : this.negotiate(data);
    return content.length === 0 || this.user?.received(content) !== false;
  }

  /** Handles incoming handshake bytes. Returns any application data that follows them. */
  private negotiate(data: Buffer): Buffer {
    this.partialMessage = Buffer.concat([this.partialMessage, data]);
    while (!this.isOpen && this.user !== null && this.negotiator !== null) {
      if (isRealTls(this.partialMessage)) refuseRealTls();
      if (!isHandshake(this.partialMessage)) {
        this.negotiator.handleNonTlsData(this.partialMessage, this);
        return EMPTY_BUFFER;
      }
      const next = decodeHandshake(this.partialMessage);
      if (next === null) return EMPTY_BUFFER;
      this.partialMessage = next.rest;
      this.negotiator.receive(next.message, this);
    }
    return this.isOpen ? this.partialMessage : EMPTY_BUFFER;
  }
}
