import type { Duplex } from 'node:stream';
import { captureContext, setImmediate } from '../timers/timers.ts';
import {
  CODE,
  EMPTY,
  FRAME,
  MAX_INT32,
  PREFACE,
  encodeFrame,
  headerFrames,
  uint32s,
} from './protocol/frames.ts';
import { encodeFields } from './protocol/header-block.ts';
import type { Field } from './protocol/header-block.ts';
import { nodeConstant } from './protocol/node-http2.ts';
import { INITIAL_SETTINGS } from './protocol/settings.ts';
import type { Settings } from './protocol/settings.ts';
import { TaskQueue } from './protocol/task-queue.ts';
import { SessionLimits } from './session-limits.ts';
import type { LimitOptions } from './session-limits.ts';
import { StreamHandle, fieldsOf } from './stream-handle.ts';
import type { HeaderList } from './stream-handle.ts';

/** The options of a session that Node's native code reads. */
export interface SessionOptions extends LimitOptions {
  readonly connectionWindowSize?: number;
  readonly maxOutstandingPings?: number;
  readonly maxOutstandingSettings?: number;
  /** Max concurrent streams until the peer's SETTINGS arrive. */
  readonly peerMaxConcurrentStreams?: number;
  readonly remoteCustomSettings?: readonly number[];
  readonly strictFieldWhitespaceValidation?: boolean;
}

/** The names of Node's functions that its native code calls, in the order in which it registers them. */
export const CALLBACKS = [
  'error',
  'priority',
  'settings',
  'ping',
  'headers',
  'frameError',
  'goaway',
  'altSvc',
  'origin',
  'trailers',
  'close',
] as const;

/** Node's functions by their names. Each expects the handle of a session or a stream as `this`. */
export type Callbacks = Readonly<Record<(typeof CALLBACKS)[number], (...values: unknown[]) => unknown>>;

const DEFAULT_PEER_STREAMS = 100;

/**
 * The streams of an HTTP/2 connection, and the frames that it sends.
 *
 * Frames are queued, and `flush` sends them after the received ones are handled, or in the next loop iteration. Each call
 * into Node is a task of its own.
 */
export class Multiplexer {
  /** Node sets this. */
  declare ongracefulclosecomplete: () => void;
  chunksSentSinceLastWrite = 0;
  /** The settings that the peer has acknowledged. */
  localSettings = INITIAL_SETTINGS;
  remoteSettings: Settings;
  /** The connection's send window, in bytes. */
  window = INITIAL_SETTINGS.initialWindowSize;
  readonly callbacks: Callbacks;
  protected readonly limits: SessionLimits;
  readonly #inContext = captureContext('HTTP2SESSION');
  readonly #tasks = new TaskQueue();
  /** The streams that are open on the wire. */
  protected readonly streams = new Map<number, StreamHandle>();
  /** The requests that are not sent yet, each with the function that sends its headers. */
  protected readonly unopened = new Map<StreamHandle, () => void>();
  /** The error codes of the resets that follow the next flush. */
  protected readonly laterResets = new Map<StreamHandle, number>();
  /** The functions that send the queued frames other than requests and DATA. */
  protected readonly queue: (() => void)[] = [];
  /** The bytes of the next write to the socket, and the callbacks that wait for it. */
  readonly #output: Buffer[] = [];
  readonly #written: (() => void)[] = [];
  protected socket: Duplex | null = null;
  protected nextId: number;
  /** The id of the peer's last stream that a sent GOAWAY allows. */
  protected lastAllowedId = Infinity;
  #chunksSent = 0;
  protected hasReceivedGoaway = false;
  protected isReceiving = false;
  #isFlushScheduled = false;
  #isClosing = false;
  protected isDestroyed = false;

  constructor(isServer: boolean, options: SessionOptions, callbacks: Callbacks) {
    this.callbacks = callbacks;
    this.limits = new SessionLimits(options);
    this.nextId = isServer ? 2 : 1;
    if (!isServer) this.#output.push(PREFACE);
    const maxConcurrentStreams = options.peerMaxConcurrentStreams ?? DEFAULT_PEER_STREAMS;
    this.remoteSettings = { ...INITIAL_SETTINGS, maxConcurrentStreams };
  }

  request(headers: HeaderList, options: number, parent: number): StreamHandle | number {
    if (parent === this.nextId) return nodeConstant('NGHTTP2_ERR_INVALID_ARGUMENT');
    const fields = fieldsOf(headers);
    const stream = this.#createStream(fields);
    if (typeof stream !== 'number') this.unopened.set(stream, () => stream.sendHead(fields, options));
    this.scheduleFlush();
    return stream;
  }

  /** Reserves a stream for a pushed response. Returns it, or an error code. */
  promise(parent: StreamHandle, fields: readonly Field[]): StreamHandle | number {
    const stream = this.#createStream(fields);
    if (typeof stream === 'number') return stream;
    this.open(stream).markEndReceived();
    this.enqueue(() => {
      if (!this.isOpen(parent) || parent.isReset) this.close(stream, CODE.cancel);
      else this.sendHeaders(parent.id(), fields, 0, stream.id());
    });
    return stream;
  }

  setNextStreamID(id: number): void {
    if (id > this.nextId && this.isOwn(id)) this.nextId = id;
  }

  setGracefulClose(): void {
    this.#isClosing = true;
  }

  /** Whether a closing session must wait, for its GOAWAY or for open streams. */
  hasPendingData(): boolean {
    return this.#wantsRead() || this.#wantsWrite();
  }

  /** Returns the number of writes since the last call. A timeout does not fire while data makes progress. */
  updateChunksSent(): number {
    this.chunksSentSinceLastWrite = this.#chunksSent;
    this.#chunksSent = 0;
    return this.chunksSentSinceLastWrite;
  }

  isOpen(stream: StreamHandle): boolean {
    return this.streams.has(stream.id());
  }

  /** Closes a stream on the wire, and tells Node. */
  close(stream: StreamHandle, code: number, isResetByPeer = false): void {
    if (!this.streams.delete(stream.id()) && !this.unopened.delete(stream)) return;
    this.notifyOf(stream, () => this.callbacks.close.call(stream, code, isResetByPeer));
  }

  /** Resets a stream after what it has queued so far, as far as flow control lets that pass. */
  resetAfterFlush(stream: StreamHandle, code: number): void {
    this.laterResets.set(stream, code);
    // While frames are being read, Node flushes only for the sake of data.
    if (!this.isReceiving || (stream.unsentBytes > 0 && code !== CODE.cancel)) this.flush();
  }

  /** Node has destroyed a stream, so its reset no longer waits. */
  release(stream: StreamHandle): void {
    const code = this.laterResets.get(stream);
    if (code !== undefined) this.reset(stream, code);
  }

  /** Queues a call into Node about a stream. */
  notifyOf(stream: StreamHandle, call: () => void): void {
    this.#tasks.add(() => {
      if (!stream.isDestroyed) stream.inContext(call);
    });
  }

  /** Queues a function that sends frames. */
  enqueue(send: () => void): void {
    this.queue.push(send);
    this.scheduleFlush();
  }

  /** Calls back when the socket has taken the frames that are being sent, or when the session has ended. */
  afterWrite(done: () => void): void {
    if (this.isDestroyed) this.#tasks.add(done);
    else this.#written.push(done);
    this.scheduleFlush();
  }

  scheduleFlush(): void {
    if (this.#isFlushScheduled || this.isReceiving || this.isDestroyed) return;
    this.#isFlushScheduled = true;
    setImmediate(() => this.flush());
  }

  /** Adds a frame to the next write. Only a flush may call it. */
  send(type: number, flags: number, stream: number, payload: Buffer = EMPTY): void {
    this.#output.push(encodeFrame({ type, flags, stream, payload }));
  }

  /** Like {@link send}, for a HEADERS frame, or for the PUSH_PROMISE of `promisedId`. */
  sendHeaders(stream: number, fields: readonly Field[], flags: number, promisedId?: number): void {
    this.limits.sent(fields);
    const [type, prefix] =
      promisedId === undefined ? [FRAME.headers, EMPTY] : [FRAME.pushPromise, uint32s(promisedId)];
    const payload = Buffer.concat([prefix, encodeFields(fields)]);
    this.#output.push(
      ...headerFrames({ type, flags, stream, payload }, this.remoteSettings.maxFrameSize).map(encodeFrame),
    );
  }

  /** Nothing is written after this, so nobody may go on waiting for a write. */
  protected markDestroyed(): void {
    this.isDestroyed = true;
    for (const done of this.#written.splice(0)) this.#tasks.add(done);
  }

  protected isOwn(id: number): boolean {
    return id % 2 === this.nextId % 2;
  }

  protected countOpen(areOwn: boolean): number {
    return [...this.streams.keys()].filter((id) => this.isOwn(id) === areOwn).length;
  }

  #createStream(request: readonly Field[]): StreamHandle | number {
    if (this.nextId > MAX_INT32) return nodeConstant('NGHTTP2_ERR_STREAM_ID_NOT_AVAILABLE');
    this.nextId += 2;
    return new StreamHandle(this, this.nextId - 2, request);
  }

  protected open(stream: StreamHandle): StreamHandle {
    stream.window = this.remoteSettings.initialWindowSize;
    this.streams.set(stream.id(), stream);
    return stream;
  }

  protected reset(stream: StreamHandle, code: number): void {
    this.laterResets.delete(stream);
    if (this.unopened.has(stream)) this.close(stream, code);
    if (stream.isReset) return;
    stream.isReset = true;
    this.enqueue(() => {
      if (this.isOpen(stream)) this.send(FRAME.reset, 0, stream.id(), uint32s(code));
      this.close(stream, code);
    });
  }

  /** Closes one side's streams that a GOAWAY has excluded. They were not processed, and can be retried elsewhere. */
  protected refuseAfter(lastId: number, areOwn: boolean): void {
    for (const [id, stream] of this.streams)
      if (id > lastId && this.isOwn(id) === areOwn) this.close(stream, CODE.refused);
  }

  protected enqueueFrame(...frame: Parameters<Multiplexer['send']>): void {
    this.enqueue(() => this.send(...frame));
  }

  protected notify(call: () => void): void {
    this.#tasks.add(() => {
      if (!this.isDestroyed) this.#inContext(call);
    });
  }

  #wantsRead(): boolean {
    return this.streams.size > 0 || (!this.hasReceivedGoaway && this.lastAllowedId === Infinity);
  }

  #wantsWrite(): boolean {
    const hasData = this.streams.values().some((stream) => stream.nextFrameSize !== null);
    return hasData || this.queue.length > 0 || this.#mayOpen();
  }

  #mayOpen(): boolean {
    return this.unopened.size > 0 && this.countOpen(true) < this.remoteSettings.maxConcurrentStreams;
  }

  /** Sends all that can be sent: queued frames, then requests, then one DATA frame for each stream in turn. */
  protected flush(): void {
    if (this.isDestroyed) return;
    // What is queued meanwhile is part of this flush.
    this.#isFlushScheduled = true;
    while (this.#wantsWrite()) {
      for (const send of this.queue.splice(0)) send();
      for (const [stream, sendHead] of this.unopened) {
        if (!this.#mayOpen()) break;
        this.unopened.delete(stream);
        this.open(stream);
        if (this.hasReceivedGoaway) this.close(stream, CODE.refused);
        else sendHead();
      }
      for (const stream of this.streams.values()) {
        const size = stream.nextFrameSize;
        if (size !== null) stream.sendData(size);
      }
    }
    this.#isFlushScheduled = false;
    this.#write();
    for (const [stream, code] of this.laterResets) this.reset(stream, code);
  }

  #write(): void {
    const [bytes, callbacks] = [Buffer.concat(this.#output.splice(0)), this.#written.splice(0)];
    const finish = (): void => {
      for (const done of callbacks) this.#tasks.add(done);
      if (this.#isClosing && !this.hasPendingData()) this.notify(() => this.ongracefulclosecomplete());
    };
    if (bytes.length === 0 || this.socket?.writable !== true) {
      finish();
      return;
    }
    this.#chunksSent += 1;
    this.socket.write(bytes, finish);
  }
}
