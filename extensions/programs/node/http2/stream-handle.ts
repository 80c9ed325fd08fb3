import { captureContext } from '../timers/timers.ts';
import type { Multiplexer } from './multiplexer.ts';
import { CODE, END_STREAM, FRAME, uint32s } from './protocol/frames.ts';
import type { Field } from './protocol/header-block.ts';
import { announcedLength, valueOf } from './protocol/messaging.ts';
import { nodeConstant } from './protocol/node-http2.ts';
import { ReceiveWindow } from './protocol/receive-window.ts';

/** Header fields as Node passes them to its native code: a name, a value and a flag for each, and their number. */
export type HeaderList = readonly [text: string, count: number];

/** Parses a {@link HeaderList}. */
export function fieldsOf([text]: HeaderList): readonly Field[] {
  return Array.from(text.matchAll(/([^\0]*)\0([^\0]*)\0(.)/gs), ([, name = '', value = '', flag]) => ({
    name,
    value,
    isSensitive: flag !== '\0',
  }));
}

/** Whether the bit mask of a stream's options has this one. */
export function hasOption(options: number, name: 'EMPTY_PAYLOAD' | 'GET_TRAILERS'): boolean {
  return (options & nodeConstant(`STREAM_OPTION_${name}`)) !== 0;
}

/** The weight that Node reports for every stream. */
const WEIGHT = 16;

/**
 * Replaces the native half of an `Http2Stream`: one endpoint's state of a request and its response on the wire.
 *
 * A stream closes when both directions have ended, or at a reset. Node destroys it independently of that.
 */
export class StreamHandle {
  /** Node sets this. It receives data, or null at its end. */
  declare onread: (data: Buffer | null) => void;
  /** The send window, in bytes. New SETTINGS can make it negative. */
  window = 0;
  /** Calls Node in the async context in which the stream was created. */
  readonly inContext = captureContext('HTTP2STREAM');
  /** How many header blocks have arrived. */
  receivedBlocks = 0;
  isDestroyed = false;
  /** Whether an RST_STREAM is queued or sent, after which nothing else is sent or received. */
  isReset = false;
  readonly #session: Multiplexer;
  readonly #id: number;
  readonly #method: string | undefined;
  readonly #receiveWindow = new ReceiveWindow(0);
  /** The writes that are not completely sent, oldest first. */
  readonly #writes: { data: Buffer; readonly done: () => void }[] = [];
  /** Whether the headers are sent, and the end of the body is not. */
  #sendsBody = false;
  #isWritable = true;
  #hasTrailers = false;
  #hasSentEnd = false;
  #hasReceivedEnd = false;
  #isReading = false;
  /** The received bytes for which the peer has not got its window back, because the program does not read. */
  #unread = 0;
  /** The bytes that the peer has announced and not yet sent, or null without an announcement. */
  #missingBytes: number | null = null;

  /** @param request the fields of the request, which either side may have sent */
  constructor(session: Multiplexer, id: number, request: readonly Field[]) {
    this.#session = session;
    this.#id = id;
    this.#method = valueOf(request, ':method');
  }

  id(): number {
    return this.#id;
  }

  getAsyncId(): number {
    return 1;
  }

  get unsentBytes(): number {
    return this.#writes.reduce((sum, { data }) => sum + data.length, 0);
  }

  /** The rest of the receive window. */
  get receivableBytes(): number {
    return this.#session.localSettings.initialWindowSize - this.#receiveWindow.used - this.#unread;
  }

  /** The value of `stream.state`. */
  state(): object {
    const isOpen = this.#session.isOpen(this);
    const [localClose, remoteClose] = [
      Number(isOpen && this.#hasSentEnd),
      Number(isOpen && this.#hasReceivedEnd),
    ];
    const name = !isOpen
      ? 'IDLE'
      : remoteClose
        ? 'HALF_CLOSED_REMOTE'
        : localClose
          ? 'HALF_CLOSED_LOCAL'
          : 'OPEN';
    return {
      state: nodeConstant(`NGHTTP2_STREAM_STATE_${name}`),
      weight: isOpen ? WEIGHT : 0,
      sumDependencyWeight: 0,
      localClose,
      remoteClose,
      localWindowSize: isOpen ? this.receivableBytes : 0,
    };
  }

  respond(headers: HeaderList, options: number): number {
    const withEnd = this.#isWritable ? options : options | nodeConstant('STREAM_OPTION_EMPTY_PAYLOAD');
    return this.#enqueue(() => this.sendHead(fieldsOf(headers), withEnd));
  }

  /** Sends an informational (1xx) response. */
  info(headers: HeaderList): number {
    return this.#enqueue(() => this.#session.sendHeaders(this.#id, fieldsOf(headers), 0));
  }

  trailers(headers: HeaderList): number {
    return this.#enqueue(() => {
      if (headers[1] === 0) this.#session.send(FRAME.data, END_STREAM, this.#id);
      else this.#session.sendHeaders(this.#id, fieldsOf(headers), END_STREAM);
      this.markEndSent();
    });
  }

  pushPromise(headers: HeaderList): StreamHandle | number {
    return this.#session.promise(this, fieldsOf(headers));
  }

  /** Queues data. `done` is called when the socket has taken it, or when it can no longer be sent. */
  write(data: Buffer, done: () => void): void {
    this.#writes.push({ data, done });
    this.#session.scheduleFlush();
  }

  /** Ends the body after the queued data. The result tells Node that this has finished synchronously. */
  shutdown(): number {
    this.#isWritable = false;
    this.#session.scheduleFlush();
    return 1;
  }

  rstStream(code: number): void {
    this.#session.resetAfterFlush(this, code);
  }

  destroy(): void {
    this.#session.release(this);
    this.isDestroyed = true;
    for (const { done } of this.#writes.splice(0)) this.#session.afterWrite(done);
  }

  readStart(): void {
    this.#isReading = true;
    this.consumeInbound(0);
  }

  readStop(): void {
    this.#isReading = false;
  }

  /** Gives the peer back the window for all received data, apart from the `buffered` bytes. */
  consumeInbound(buffered = this.#unread): void {
    const read = Math.max(0, this.#unread - buffered);
    this.#unread -= read;
    this.#receiveWindow.size = this.#session.localSettings.initialWindowSize;
    const granted = this.#receiveWindow.consume(read);
    if (granted > 0 && !this.#hasReceivedEnd)
      this.#enqueue(() => this.#session.send(FRAME.windowUpdate, 0, this.#id, uint32s(granted)));
  }

  /** Sends the headers of a request or of a final response. */
  sendHead(fields: readonly Field[], options: number): void {
    const isEmpty = hasOption(options, 'EMPTY_PAYLOAD');
    this.#session.sendHeaders(this.#id, fields, isEmpty ? END_STREAM : 0);
    this.#hasTrailers = hasOption(options, 'GET_TRAILERS');
    if (isEmpty) this.markEndSent();
    else this.#sendsBody = true;
  }

  /** The bytes that the next DATA frame may have, or null if none can be sent now. */
  get nextFrameSize(): number | null {
    if (!this.#sendsBody || this.isReset || this.isDestroyed) return null;
    if (this.#isWritable && this.#writes.length === 0) return null;
    const session = this.#session;
    const room = Math.min(this.window, session.window, session.remoteSettings.maxFrameSize);
    const unsent = this.unsentBytes;
    return room > 0 || unsent === 0 ? Math.min(unsent, Math.max(room, 0)) : null;
  }

  /** Sends a DATA frame of {@link nextFrameSize}. */
  sendData(size: number): void {
    const session = this.#session;
    const parts: Buffer[] = [];
    let left = size;
    for (let [first] = this.#writes; first !== undefined; [first] = this.#writes) {
      parts.push(first.data.subarray(0, left));
      if (first.data.length > left) {
        first.data = first.data.subarray(left);
        break;
      }
      left -= first.data.length;
      this.#writes.shift();
      session.afterWrite(first.done);
    }
    this.window -= size;
    session.window -= size;
    this.#sendsBody = this.#isWritable || this.#writes.length > 0;
    const isLast = !this.#sendsBody && !this.#hasTrailers;
    if (size > 0 || isLast) session.send(FRAME.data, isLast ? END_STREAM : 0, this.#id, Buffer.concat(parts));
    if (isLast) this.markEndSent();
    else if (!this.#sendsBody) session.notifyOf(this, () => session.callbacks.trailers.call(this));
  }

  /** Notes the headers of a request or a final response. */
  expectBodyOf(fields: readonly Field[]): void {
    this.#missingBytes = announcedLength(fields, this.#method);
  }

  /** Counts received bytes of the body. Returns whether they agree with its announced length. */
  countBody(bytes: number, isLast: boolean): boolean {
    if (this.#missingBytes === null) return true;
    this.#missingBytes -= bytes;
    return isLast ? this.#missingBytes === 0 : this.#missingBytes >= 0;
  }

  receiveData(data: Buffer, isLast: boolean): void {
    if (data.length > 0)
      this.#session.notifyOf(this, () => {
        this.#unread += data.length;
        this.onread(data);
        if (this.#isReading) this.consumeInbound(0);
      });
    if (!isLast) return;
    this.#session.notifyOf(this, () => this.onread(null));
    this.markEndReceived();
  }

  markEndReceived(): void {
    this.#hasReceivedEnd = true;
    if (this.#hasSentEnd) this.#session.close(this, CODE.none);
  }

  markEndSent(): void {
    this.#hasSentEnd = true;
    if (this.#hasReceivedEnd) this.#session.close(this, CODE.none);
  }

  /** Queues a frame, which is dropped if the stream closes first. Returns the status code of success. */
  #enqueue(send: () => void): number {
    this.#session.enqueue(() => {
      if (this.#session.isOpen(this) && !this.isReset) send();
    });
    return 0;
  }
}
