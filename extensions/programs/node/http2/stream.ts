import { Duplex, addAbortSignal } from 'node:stream';
import { CODE, http2Error, streamError } from './protocol/errors.ts';
import { END_STREAM, FRAME } from './protocol/frames.ts';
import { fieldsOf, headersOf, rawHeadersOf } from './protocol/headers.ts';
import type { Headers } from './protocol/headers.ts';
import type { Field } from './protocol/header-block.ts';
import { ReceiveWindow } from './protocol/receive-window.ts';
import { expectFunction, expectInteger, invalidType } from '../internal/argument-errors.ts';
import type { Http2Session } from './session.ts';
import { IdleTimeout } from '../net/idle-timeout.ts';
import { captureContext } from '../timers/timers.ts';

type Done = (error?: Error | null) => void;

/** The buffer size of a stream, in bytes. It is fixed because Node's default differs between versions. */
const HIGH_WATER_MARK = 65_536;

const EMPTY_BUFFER = Buffer.alloc(0);

/** Written data that has not been sent yet. */
interface PendingWrite {
  readonly data: Buffer;
  readonly done: Done;
}

/**
 * Simulates `Http2Stream`: one endpoint's view of a request and its response.
 *
 * `hasSentEnd` and `hasReceivedEnd` record the end of each direction on the wire. `markClosed` sets `closed`
 * and `rstCode`: after both ends, or at once on `close` or `destroy`. A stream that closes without an error
 * code destroys itself only after its received data has been read.
 */
export abstract class Http2Stream extends Duplex {
  /** Undefined while a client's request is queued. Nothing is sent until `assignId`. */
  id: number | undefined;
  /** The stream's session, or undefined once the stream is destroyed. */
  session: Http2Session | undefined;
  override closed = false;
  /** Whether the stream was closed before its writable side had been ended. */
  aborted = false;
  rstCode: number = CODE.none;
  headersSent = false;
  headRequest = false;
  endAfterHeaders = false;
  sentHeaders: Headers | undefined;
  sentTrailers: Headers | undefined;
  /** The send window, in bytes. The session adjusts it, and new SETTINGS can make it negative. */
  window = 0;
  protected waitsForTrailers = false;
  protected areTrailersReady = false;
  /** Whether END_STREAM has been sent; `hasReceivedEnd` is its counterpart. A reset sets both. */
  protected hasSentEnd = false;
  protected hasReceivedEnd = false;
  /** Whether the stream was destroyed before its body had arrived. */
  isTruncated = false;
  private readonly idle = new IdleTimeout(this);
  private readonly receiveWindow: ReceiveWindow;
  /** Received bytes that `replenishWindow` has yet to count, because the readable buffer was full. */
  private unread = 0;
  /** The rest of the one write in progress, which waits for an id or for window; null if there is none. */
  private unsent: PendingWrite | null = null;
  /** Sends the headers of a response that {@link holdHeaders} has held back; null if there are none. */
  private sendHeld: (() => void) | null = null;

  constructor(session: Http2Session) {
    super({ allowHalfOpen: true, autoDestroy: false, highWaterMark: HIGH_WATER_MARK });
    this.session = session;
    this.receiveWindow = new ReceiveWindow(session.localSettings.initialWindowSize);
    this.on('finish', () => this.destroyIfFinished());
    this.on('end', () => this.destroyIfFinished());
  }

  get pending(): boolean {
    return this.id === undefined;
  }

  get bufferSize(): number {
    return this.writableLength;
  }

  get state(): object {
    if (this.destroyed || this.pending) return {};
    const [localClose, remoteClose] = [Number(this.hasSentEnd), Number(this.hasReceivedEnd)];
    return { localClose, remoteClose, localWindowSize: this.receiveWindow.size };
  }

  /** Whether the stream is closed and all of the peer's data has arrived. */
  get isComplete(): boolean {
    return this.hasReceivedEnd && this.closed;
  }

  /** Assigns the stream id, after which the stream can send. */
  protected assignId(id: number, session: Http2Session): void {
    this.id = id;
    this.window = session.remoteSettings.initialWindowSize;
  }

  setTimeout(ms: number, listener?: () => void): this {
    if (!this.destroyed) this.idle.set(ms, listener);
    return this;
  }

  priority(): void {}

  sendTrailers(headers: Headers): void {
    if (this.destroyed || this.closed) throw http2Error('ERR_HTTP2_INVALID_STREAM');
    if (this.sentTrailers !== undefined) throw http2Error('ERR_HTTP2_TRAILERS_ALREADY_SENT');
    if (!this.areTrailersReady) throw http2Error('ERR_HTTP2_TRAILERS_NOT_READY');
    const fields = fieldsOf(headers, [], this.session?.allowsRepeatedFields);
    this.sentTrailers = headers;
    this.waitsForTrailers = false;
    if (fields.length === 0) this.sendEnd();
    else this.sendHeaders(fields, true);
    this.destroyIfFinished();
  }

  close(code: number = CODE.none, done?: () => void): void {
    expectInteger('code', code, 0, 2 ** 32 - 1);
    if (done !== undefined) expectFunction('callback', done);
    if (this.closed) return;
    if (done !== undefined) this.once('close', done);
    const isUnfinished = this.writableEnded && !this.writableFinished;
    this.markClosed(code);
    // Pending writes are still sent.
    if (isUnfinished && code === CODE.none) this.once('finish', () => this.reset(code));
    else this.reset(code);
  }

  /** Handles a DATA frame. */
  handleData(data: Buffer, isLast: boolean): void {
    if (this.destroyed) return;
    this.touch();
    if (data.length > 0) {
      this.unread += data.length;
      if (this.push(data)) this.replenishWindow();
    }
    if (isLast) this.markEndReceived();
  }

  /** Handles received response headers or trailers. */
  abstract handleHeaders(fields: readonly Field[], flags: number): void;

  /** Runs a frame handler in the stream's async context. */
  runInContext(action: () => void): void {
    action();
  }

  /** Handles an RST_STREAM, or a refusal by GOAWAY. */
  handlePeerReset(code: number): void {
    this.hasSentEnd = true;
    this.hasReceivedEnd = true;
    this.finishClosing(code, true);
  }

  /** The size of the rest of the current write. Node counts it as memory of the session, unlike later writes. */
  get unsentBytes(): number {
    return this.unsent?.data.length ?? 0;
  }

  /** Sends one frame of queued data. Returns whether there was data and window for it. */
  sendNext(): boolean {
    const { unsent, session, id } = this;
    if (unsent === null || session === undefined || id === undefined || this.hasSentEnd) return false;
    const { data, done } = unsent;
    const size = Math.min(data.length, this.window, session.window, session.remoteSettings.maxFrameSize);
    if (size <= 0 && data.length > 0) return false;
    this.releaseHeaders();
    if (size > 0) {
      this.window -= size;
      session.window -= size;
      session.send(FRAME.data, 0, id, data.subarray(0, size));
    }
    this.touch();
    this.unsent = size < data.length ? { data: data.subarray(size), done } : null;
    if (this.unsent === null) done();
    return true;
  }

  override _read(): void {
    this.replenishWindow();
  }

  override _write(data: Buffer, _encoding: BufferEncoding, done: Done): void {
    if (this.hasSentEnd) {
      done();
      return;
    }
    this.unsent = { data, done };
    while (this.sendNext());
  }

  override _final(done: Done): void {
    if (this.pending && !this.closed) {
      this.once('ready', () => this._final(done));
      return;
    }
    done();
    // An aborted stream sends no END_STREAM.
    if (this.hasSentEnd || this.aborted || this.pending) return;
    if (this.waitsForTrailers) process.nextTick(() => this.requestTrailers());
    else this.sendEnd();
  }

  override _destroy(error: Error | null, done: Done): void {
    const { session, unsent } = this;
    const sessionCode = session?.endCode ?? CODE.none;
    const ownCode = error?.name === 'AbortError' ? CODE.cancel : CODE.internal;
    // Choose the RST_STREAM code: a failing session's code takes precedence over the stream's own.
    const code = error !== null ? sessionCode || ownCode : this.closed ? this.rstCode : sessionCode;
    if (this.sendHeld !== null) [this.sendHeld, this.hasSentEnd] = [null, false];
    if (!this.closed) this.markClosed(code);
    this.sendReset(code);
    const { ended } = Reflect.get(this, '_readableState') as { readonly ended: boolean };
    this.isTruncated = !ended;
    this.push(null);
    this.session = undefined;
    this.unsent = null;
    const isFailure = error === null && code !== CODE.none && code !== CODE.cancel;
    const reason = isFailure ? streamError(code) : error;
    unsent?.done(reason);
    session?.ended(this);
    done(reason);
  }

  protected touch(): void {
    this.idle.touch();
    this.session?.touch();
  }

  protected sendHeaders(fields: readonly Field[], isLast: boolean): void {
    this.touch();
    this.releaseHeaders();
    this.session?.sendHeaders(this.id ?? 0, fields, isLast);
    if (isLast) this.markEndSent();
  }

  /** Sends headers with the next frame, or after this tick. As in Node, they are lost if the stream is destroyed first. */
  protected holdHeaders(fields: readonly Field[], isLast: boolean): void {
    this.touch();
    this.sendHeld = () => this.session?.sendHeaders(this.id ?? 0, fields, isLast);
    process.nextTick(() => this.releaseHeaders());
    if (isLast) this.markEndSent();
  }

  private releaseHeaders(): void {
    const { sendHeld } = this;
    this.sendHeld = null;
    sendHeld?.();
  }

  /** Emits an event with received headers. */
  protected emitHeaders(event: string, fields: readonly Field[], flags: number): void {
    this.emit(event, headersOf(fields), flags, rawHeadersOf(fields));
  }

  protected markEndReceived(): void {
    this.hasReceivedEnd = true;
    this.push(null);
    this.closeIfBothEnded();
  }

  protected markEndSent(): void {
    this.hasSentEnd = true;
    this.closeIfBothEnded();
  }

  /** Grants the peer window for the data that the program has read. */
  private replenishWindow(): void {
    if (this.unread === 0) return;
    const granted = this.receiveWindow.consume(this.unread);
    this.unread = 0;
    if (granted > 0 && !this.hasReceivedEnd && this.id !== undefined)
      this.session?.sendWindowUpdate(this.id, granted);
  }

  private requestTrailers(): void {
    this.areTrailersReady = true;
    if (!this.destroyed && !this.closed && !this.emit('wantTrailers')) this.sendTrailers({});
  }

  private sendEnd(): void {
    this.releaseHeaders();
    this.session?.send(FRAME.data, END_STREAM, this.id ?? 0, EMPTY_BUFFER);
    this.markEndSent();
  }

  private closeIfBothEnded(): void {
    if (this.hasSentEnd && this.hasReceivedEnd)
      this.session?.enqueue(() => this.runInContext(() => this.finishClosing(CODE.none, false)));
  }

  /** Closes the stream: neither side sends any more. */
  private finishClosing(code: number, isReset: boolean): void {
    if (this.destroyed) return;
    if (!this.closed) this.markClosed(code);
    if (code !== CODE.none) {
      this.destroy();
      return;
    }
    // Received data stays readable.
    this.push(null);
    if (isReset && this.readable) this.once('end', () => this.destroy());
    else if (isReset) this.destroy();
    if (this.isUnread) this.resume();
    else this.read(0);
    this.destroyIfFinished();
  }

  /** Whether the request body has no reader. */
  protected abstract get isUnread(): boolean;

  private destroyIfFinished(): void {
    if (this.destroyed || !this.writableFinished) return;
    if (this.closed && !this.readable) this.destroy();
    // The response is complete, so the rest of the request is not needed.
    else if (this.hasSentEnd && !this.hasReceivedEnd && this.isUnread) this.close();
  }

  private markClosed(code: number): void {
    this.closed = true;
    this.rstCode = code;
    this.idle.stop();
    this.removeAllListeners('timeout');
    if (this.writableEnded) return;
    this.aborted = true;
    this.emit('aborted');
    this.end();
  }

  private reset(code: number): void {
    this.sendReset(code);
    this.session?.enqueue(() => this.runInContext(() => this.finishClosing(code, true)));
  }

  private sendReset(code: number): void {
    this.releaseHeaders();
    if (this.id === undefined || (this.hasSentEnd && this.hasReceivedEnd)) return;
    this.hasSentEnd = true;
    this.hasReceivedEnd = true;
    const payload = Buffer.alloc(4);
    payload.writeUInt32BE(code);
    this.session?.send(FRAME.reset, 0, this.id, payload);
  }
}

/** The options of `request`. */
export interface RequestOptions {
  readonly endStream?: boolean;
  readonly waitForTrailers?: boolean;
  readonly signal?: AbortSignal;
}

/** Simulates `ClientHttp2Stream`: the client's end of one request and its response. */
export class ClientHttp2Stream extends Http2Stream {
  private readonly fields: readonly Field[];
  private readonly isEmpty: boolean;
  private readonly inOwnContext = captureContext('HTTP2STREAM');
  private hasResponse = false;

  constructor(session: Http2Session, headers: Headers, fields: readonly Field[], options: RequestOptions) {
    super(session);
    const { endStream, waitForTrailers = false, signal } = options;
    if (Boolean(signal) && (typeof signal !== 'object' || !('aborted' in signal)))
      throw invalidType('options.signal', 'an instance of AbortSignal', signal);
    const isWithoutBody = ['GET', 'HEAD', 'DELETE'].includes(String(headers[':method']));
    this.headersSent = true;
    this.sentHeaders = headers;
    this.fields = fields;
    this.isEmpty = endStream ?? isWithoutBody;
    this.waitsForTrailers = waitForTrailers;
    if (this.isEmpty) this.end();
    if (signal) addAbortSignal(signal, this);
  }

  /** Sends the request, once the session is connected and below its concurrency limit. */
  open(id: number, session: Http2Session): void {
    this.assignId(id, session);
    this.sendHeaders(this.fields, this.isEmpty && !this.waitsForTrailers);
    this.emit('ready');
    while (this.sendNext());
  }

  /** Runs a frame handler in the async context in which the request was made. */
  override runInContext(action: () => void): void {
    this.inOwnContext(action);
  }

  override handleHeaders(fields: readonly Field[], flags: number): void {
    if (this.destroyed) return;
    this.touch();
    const isLast = (flags & END_STREAM) !== 0;
    const status = Number(fields.find(({ name }) => name === ':status')?.value ?? 200);
    if (status < 200 && !isLast) {
      if (status === 100) this.emit('continue');
      this.emitHeaders('headers', fields, flags);
    } else if (this.hasResponse) {
      this.emitHeaders('trailers', fields, flags);
    } else {
      this.hasResponse = true;
      this.emitHeaders('response', fields, flags);
    }
    if (isLast && !this.destroyed) this.markEndReceived();
  }

  protected override get isUnread(): boolean {
    return false;
  }
}
