import type { Duplex } from 'node:stream';
import { program } from '../../runtime/current.ts';
import { refuseOptions } from '../api/refused-options.ts';
import { captureContext, setImmediate } from '../timers/timers.ts';
import { Multiplexer } from './multiplexer.ts';
import type { Callbacks, SessionOptions } from './multiplexer.ts';
import {
  ACK,
  CODE,
  EMPTY,
  END_STREAM,
  FRAME,
  FrameReader,
  MAX_INT32,
  PREFACE,
  hasValidLength,
  uint32s,
} from './protocol/frames.ts';
import type { Frame } from './protocol/frames.ts';
import type { Field } from './protocol/header-block.ts';
import { HeaderDecoder } from './protocol/header-decoder.ts';
import { isValidRequest, validFields, valueOf } from './protocol/messaging.ts';
import { nodeConstant } from './protocol/node-http2.ts';
import { ReceiveWindow } from './protocol/receive-window.ts';
import { INITIAL_SETTINGS, applySettings } from './protocol/settings.ts';
import { StreamHandle } from './stream-handle.ts';

/** The errors of nghttp2 with which a session fails. */
export const FAILURES = {
  protocol: { errno: -505, message: 'Protocol error' },
  preface: { errno: -903, message: 'Received bad client magic byte string' },
} as const;

/** A PING or SETTINGS frame that waits for its acknowledgement. `done` gets the round trip in milliseconds. */
interface Unacknowledged {
  readonly payload: Buffer;
  readonly since: number;
  readonly done: (isAcknowledged: boolean, duration?: number, payload?: Buffer) => void;
}

const DEFAULT_MAX_UNACKNOWLEDGED = 10;

/**
 * Replaces the native half of an `Http2Session`, which is nghttp2: one end of a connection. It reads the next frame only
 * when Node has handled the events of the previous one.
 */
export abstract class SessionHandle extends Multiplexer {
  /** Node counts its listeners here, so that native code can skip events. */
  readonly fields = new Uint8Array(16);
  /** Node sets this. */
  declare ondone: (() => void) | null;
  readonly #isServer: boolean;
  readonly #options: SessionOptions;
  readonly #reader = new FrameReader();
  readonly #decoder = new HeaderDecoder();
  readonly #receiveWindow = new ReceiveWindow(INITIAL_SETTINGS.initialWindowSize);
  readonly #pings: Unacknowledged[] = [];
  readonly #sentSettings: Unacknowledged[] = [];
  readonly #received: Frame[] = [];
  #missingPreface: Buffer;
  /** The id of the last stream that the peer has opened. */
  #lastPeerId = 0;
  /** The largest size that the connection's receive window has had, which the peer may still use. */
  #grantedWindow = INITIAL_SETTINGS.initialWindowSize;
  #failureCode: number | null = null;
  #hasRemoteSettings = false;

  constructor(isServer: boolean, options: SessionOptions, callbacks: Callbacks) {
    refuseOptions('http2', options);
    super(isServer, options, callbacks);
    this.#isServer = isServer;
    this.#options = options;
    this.#missingPreface = isServer ? PREFACE : EMPTY;
  }

  /** The socket of the `Http2Session`. */
  protected abstract ownersSocket(): Duplex;

  /** The payload of the settings that Node is about to send. */
  protected abstract stagedSettings(): Buffer;

  /** Starts to read the socket. */
  consume(): void {
    this.socket = this.ownersSocket();
    this.socket.on('data', (data: Buffer) => this.#receive(data)).resume();
    this.#delayClose(this.socket);
  }

  /** Ignores data that Node has read from the socket's buffer, because the socket has emitted that too. */
  receive(): void {}

  /** The value of `session.state`. */
  state(): object {
    const { size, used } = this.#receiveWindow;
    return {
      effectiveLocalWindowSize: size,
      effectiveRecvDataLength: used,
      nextStreamID: this.nextId,
      localWindowSize: this.#grantedWindow - used,
      lastProcStreamID: this.#lastPeerId,
      remoteWindowSize: this.window,
      outboundQueueSize: this.queue.length + this.unopened.size,
      deflateDynamicTableSize: 0,
      inflateDynamicTableSize: 0,
    };
  }

  setLocalWindowSize(size: number): void {
    const more = size - this.#grantedWindow;
    this.#receiveWindow.size = size;
    if (more <= 0) return;
    this.#grantedWindow = size;
    this.enqueueFrame(FRAME.windowUpdate, 0, 0, uint32s(more));
  }

  settings(done: Unacknowledged['done']): boolean {
    const { maxOutstandingSettings = DEFAULT_MAX_UNACKNOWLEDGED, connectionWindowSize } = this.#options;
    const isFirst = this.#sentSettings.length === 0 && this.localSettings === INITIAL_SETTINGS;
    const max = Math.max(1, maxOutstandingSettings);
    const isSent = this.#awaitAck(FRAME.settings, this.#sentSettings, max, this.stagedSettings(), done);
    if (isFirst && connectionWindowSize !== undefined) this.setLocalWindowSize(connectionWindowSize);
    return isSent;
  }

  ping(given: ArrayBufferView | undefined, done: Unacknowledged['done']): boolean {
    const { maxOutstandingPings = DEFAULT_MAX_UNACKNOWLEDGED } = this.#options;
    return this.#awaitAck(
      FRAME.ping,
      this.#pings,
      maxOutstandingPings,
      given ? copyOf(given) : Buffer.alloc(8),
      done,
    );
  }

  goaway(code: number, lastId: number, data: ArrayBufferView = EMPTY): void {
    const last = Math.min(lastId > 0 ? lastId : this.#lastPeerId, this.lastAllowedId);
    const payload = Buffer.concat([uint32s(last, code), copyOf(data)]);
    this.enqueue(() => {
      this.send(FRAME.goaway, 0, 0, payload);
      this.lastAllowedId = last;
      this.refuseAfter(last, false);
    });
  }

  altsvc(id: number, origin: string, value: string): void {
    this.enqueueFrame(FRAME.altSvc, 0, id, Buffer.from(withLength(origin) + value, 'latin1'));
  }

  /** @param origins each with a null character after it */
  origin(origins: string): void {
    const entries = origins.split('\0').slice(0, -1).map(withLength);
    this.enqueueFrame(FRAME.origin, 0, 0, Buffer.from(entries.join(''), 'latin1'));
  }

  /** Ends the session with a GOAWAY. Requests and data that are still queued are lost. */
  destroy(code: number | undefined, isSocketClosed: boolean): void {
    if (!isSocketClosed) {
      for (const stream of this.streams.values()) stream.isReset = true;
      this.unopened.clear();
      this.laterResets.clear();
      this.streams.clear();
      this.goaway(this.#failureCode ?? code ?? CODE.none, 0);
      this.flush();
    }
    this.markDestroyed();
    for (const { done } of this.#pings.splice(0)) setImmediate(() => done(false));
    this.ondone?.();
  }

  /** Node must handle the received frames before it learns that the socket has closed, which cancels the streams. */
  #delayClose(socket: Duplex): void {
    const onClose = socket.listeners('close').findLast(({ name }) => name === 'socketOnClose');
    if (onClose === undefined) return;
    socket.off('close', onClose).on('close', () => {
      if (this.isReceiving) setImmediate(() => onClose.call(socket));
      else onClose.call(socket);
    });
  }

  #awaitAck(
    type: number,
    waiting: Unacknowledged[],
    max: number,
    payload: Buffer,
    done: Unacknowledged['done'],
  ): boolean {
    if (waiting.length >= max) {
      done(false);
      return false;
    }
    const inContext = captureContext(type === FRAME.ping ? 'HTTP2PING' : 'HTTP2SETTINGS');
    waiting.push({
      payload,
      since: program().kernel.now,
      done: (...values) => inContext(() => done(...values)),
    });
    this.enqueueFrame(type, 0, 0, payload);
    return true;
  }

  #emit(name: keyof Callbacks, ...values: unknown[]): void {
    this.notify(() => this.callbacks[name].apply(this, values));
  }

  #receive(data: Buffer): void {
    if (this.isDestroyed || this.#failureCode !== null) return;
    const start = data.subarray(0, this.#missingPreface.length);
    if (!start.equals(this.#missingPreface.subarray(0, start.length)))
      return this.#fail(CODE.protocol, FAILURES.preface);
    this.#missingPreface = this.#missingPreface.subarray(start.length);
    const frames = this.#reader.read(data.subarray(start.length), this.localSettings.maxFrameSize);
    if (frames === null) return this.#fail(CODE.frameSize);
    for (const frame of frames) this.#received.push(frame);
    if (!this.isReceiving) this.notify(() => this.#readNext());
    this.isReceiving = true;
  }

  #readNext(): void {
    const frame = this.#failureCode === null ? this.#received.shift() : undefined;
    this.isReceiving = frame !== undefined;
    if (frame === undefined) return this.flush();
    if (hasValidLength(frame)) this.#handle(frame);
    else this.#fail(CODE.frameSize);
    this.notify(() => this.#readNext());
  }

  #fail(code: number, { errno }: { readonly errno: number } = FAILURES.protocol): void {
    this.#failureCode = code;
    this.#emit('error', errno);
  }

  #handle({ type, flags, stream: id, payload }: Frame): void {
    const stream = this.streams.get(id);
    const isAck = (flags & ACK) !== 0;
    switch (type) {
      case FRAME.data:
        return this.#handleData(stream, payload, (flags & END_STREAM) !== 0);
      case FRAME.headers:
        return this.#handleHeaders(id, payload, flags);
      case FRAME.pushPromise:
        return this.#handleHeaders(payload.readUInt32BE(), payload.subarray(4), flags, id);
      case FRAME.reset:
        if (this.#isServer) this.limits.reset();
        return stream && this.close(stream, payload.readUInt32BE(), true);
      case FRAME.settings:
        return isAck ? this.#handleAck(this.#sentSettings) : this.#handleSettings(payload);
      case FRAME.ping:
        if (isAck) return this.#handleAck(this.#pings);
        this.enqueueFrame(FRAME.ping, ACK, 0, payload);
        return this.#emit('ping', payload);
      case FRAME.goaway: {
        const [last, code] = [payload.readUInt32BE(), payload.readUInt32BE(4)];
        this.hasReceivedGoaway = true;
        this.#emit('goaway', code, last, payload.length > 8 ? payload.subarray(8) : undefined);
        return this.refuseAfter(last, true);
      }
      case FRAME.windowUpdate:
        if (id === 0) this.window += payload.readUInt32BE();
        else if (stream !== undefined) stream.window += payload.readUInt32BE();
        if (Math.max(this.window, stream?.window ?? 0) > MAX_INT32) this.#fail(CODE.flowControl);
        return;
      case FRAME.altSvc: {
        const end = 2 + payload.readUInt16BE();
        if (id !== 0 && stream === undefined) return;
        return this.#emit('altSvc', id, payload.toString('latin1', 2, end), payload.toString('latin1', end));
      }
      case FRAME.origin:
        return this.#emit('origin', originsIn(payload));
      default:
    }
  }

  #handleData(stream: StreamHandle | undefined, data: Buffer, isLast: boolean): void {
    const granted = this.#receiveWindow.consume(data.length);
    if (granted > 0) this.enqueueFrame(FRAME.windowUpdate, 0, 0, uint32s(granted));
    if (stream === undefined || stream.isReset) return;
    if (data.length > Math.max(0, stream.receivableBytes)) this.#fail(CODE.flowControl);
    else if (stream.countBody(data.length, isLast)) stream.receiveData(data, isLast);
    else this.reset(stream, CODE.protocol);
  }

  /** Handles a header block. With `parentId`, it is the request of a response that the server pushes. */
  #handleHeaders(id: number, block: Buffer, flags: number, parentId?: number): void {
    const decoded = this.#decoder.decode(block);
    if (decoded === null) return this.#fail(CODE.compression);
    this.limits.received(
      decoded,
      this.streams.values().reduce((sum, each) => sum + each.unsentBytes, 0),
    );
    const fields = validFields(decoded, this.#options.strictFieldWhitespaceValidation !== false);
    const isNew = !this.streams.has(id);
    const stream = isNew ? this.#accept(id, fields, parentId) : this.streams.get(id);
    if (stream === undefined || stream.isReset) return;
    const isLast = (flags & END_STREAM) !== 0;
    if (isNew ? this.#isServer : Number(valueOf(fields, ':status')) >= 200) stream.expectBodyOf(fields);
    if (!stream.countBody(0, isLast)) return this.reset(stream, CODE.protocol);
    const isResponse = !isNew && stream.receivedBlocks === (this.isOwn(id) ? 0 : 1) && !this.#isServer;
    const category = isNew
      ? 'REQUEST'
      : !isResponse
        ? 'HEADERS'
        : this.isOwn(id)
          ? 'RESPONSE'
          : 'PUSH_RESPONSE';
    stream.receivedBlocks += 1;
    const raw = fields.flatMap(({ name, value }) => [name, value]);
    const sensitive = fields.filter(({ isSensitive }) => isSensitive).map(({ name }) => name);
    const values = [stream, id, nodeConstant(`NGHTTP2_HCAT_${category}`), flags, raw, sensitive];
    this.notify(() => stream.isDestroyed || this.callbacks.headers.apply(this, values));
    if (isLast) stream.markEndReceived();
  }

  /** Opens a stream of the peer, unless it is an old one, or one that a GOAWAY has excluded. */
  #accept(id: number, request: readonly Field[], parentId: number | undefined): StreamHandle | undefined {
    if (this.isOwn(id) || id <= this.#lastPeerId || id > this.lastAllowedId) return undefined;
    // A limit applies as soon as it is sent.
    const settings = this.#sentSettings.reduce(
      (before, { payload }) => applySettings(payload, before, () => false),
      this.localSettings,
    );
    const isFull = this.#isServer && this.countOpen(false) >= settings.maxConcurrentStreams;
    const stream = this.open(new StreamHandle(this, id, request));
    this.#lastPeerId = id;
    if (parentId !== undefined) stream.markEndSent();
    if (isFull) this.reset(stream, CODE.refused);
    else if (parentId !== undefined && !this.streams.has(parentId)) this.reset(stream, CODE.cancel);
    else if (!isValidRequest(request, settings.enableConnectProtocol)) this.reset(stream, CODE.protocol);
    return stream;
  }

  #handleSettings(payload: Buffer): void {
    const before = this.#hasRemoteSettings ? this.remoteSettings : INITIAL_SETTINGS;
    const { remoteCustomSettings = [] } = this.#options;
    this.#hasRemoteSettings = true;
    this.remoteSettings = applySettings(payload, before, (id) => remoteCustomSettings.includes(id));
    for (const stream of this.streams.values())
      stream.window += this.remoteSettings.initialWindowSize - before.initialWindowSize;
    this.enqueueFrame(FRAME.settings, ACK, 0);
    this.#emit('settings');
  }

  #handleAck(waiting: Unacknowledged[]): void {
    const sent = waiting.shift();
    if (sent === undefined) return this.#fail(CODE.protocol);
    if (waiting === this.#sentSettings) {
      this.localSettings = applySettings(sent.payload, this.localSettings, () => true);
      for (const stream of this.streams.values()) stream.consumeInbound();
    }
    this.notify(() => sent.done(true, (program().kernel.now - sent.since) / 1000, sent.payload));
  }
}

function copyOf({ buffer, byteOffset, byteLength }: ArrayBufferView): Buffer {
  return Buffer.from(new Uint8Array(buffer, byteOffset, byteLength));
}

/** Puts the length of a Latin-1 text before it, in two bytes. */
function withLength(text: string): string {
  return String.fromCharCode(text.length >> 8, text.length & 0xff) + text;
}

function originsIn(payload: Buffer): readonly string[] {
  const origins: string[] = [];
  for (let at = 0; at + 2 <= payload.length; at += 2 + payload.readUInt16BE(at))
    origins.push(payload.toString('latin1', at + 2, at + 2 + payload.readUInt16BE(at)));
  return origins;
}
