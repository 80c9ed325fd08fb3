import { EventEmitter } from 'node:events';
import type { Duplex } from 'node:stream';
import { program } from '../../runtime/current.ts';
import { ReceiveWindow } from './protocol/receive-window.ts';
import { CODE, streamCancelError, http2Error, protocolError, sessionError } from './protocol/errors.ts';
import {
  ACK,
  END_STREAM,
  FRAME,
  FrameReader,
  encodeFrame,
  hasValidLength,
  headerFrames,
} from './protocol/frames.ts';
import type { Frame } from './protocol/frames.ts';
import { encodeFields } from './protocol/header-block.ts';
import type { Field } from './protocol/header-block.ts';
import { HeaderDecoder } from './protocol/header-decoder.ts';
import { INITIAL_SETTINGS, applySettings, packSettings } from './protocol/settings.ts';
import type { Settings } from './protocol/settings.ts';
import { TaskQueue } from './protocol/task-queue.ts';
import {
  withCode,
  expectBuffer,
  expectFunction,
  expectInteger,
  expectNumber,
  expectObjectIfGiven,
} from '../internal/argument-errors.ts';
import { SessionLimits } from './session-limits.ts';
import type { LimitOptions } from './session-limits.ts';
import type { Http2Stream } from './stream.ts';
import { createSessionSocketProxy } from './socket.ts';
import { IdleTimeout } from '../net/idle-timeout.ts';
import { setImmediate } from '../timers/timers.ts';
import { refuseOptions } from '../api/refused-options.ts';

/** The transport of a session: a socket, or another duplex stream. */
export interface SessionSocket extends Duplex {
  readonly alpnProtocol?: string | false | null;
  readonly connecting?: boolean;
  readonly encrypted?: boolean;
  readonly remoteAddress?: string | undefined;
  readonly remotePort?: number | undefined;
  readonly servername?: string | false | null;
  readonly secureConnecting?: boolean;
  ref?(): unknown;
  unref?(): unknown;
}

/** The options that client and server sessions have in common. */
export interface SessionOptions extends LimitOptions {
  readonly settings?: Partial<Settings>;
  /** Max concurrent streams until the server's SETTINGS arrive. */
  readonly peerMaxConcurrentStreams?: number;
  readonly connectionWindowSize?: number;
  readonly strictSingleValueFields?: boolean;
}

type PingDone = (error: Error | null, duration: number, payload: Buffer) => void;
type SettingsDone = (error: Error | null, settings?: Settings, duration?: number) => void;

const INITIAL_WINDOW_SIZE = 65_535;
const MAX_PINGS = 10;

/**
 * `Http2Session`: one end of a connection.
 *
 * `connecting` is true until `begin`. `close` sets `closed` and sends a GOAWAY, and `destroy` follows once no
 * stream or queued request is left. `destroy` may also come without `close`. It sends its GOAWAY before it
 * sets `destroyed`, because nothing is written afterwards.
 *
 * Received frames and the socket's `error` and `close` all pass through `tasks`, which keeps their order.
 */
export abstract class Http2Session extends EventEmitter {
  /** The session type, as in `http2.constants`: 0 for a server and 1 for a client. */
  abstract readonly type: 0 | 1;
  encrypted: boolean | undefined;
  alpnProtocol: string | false | null | undefined;
  connecting = true;
  closed = false;
  destroyed = false;
  /** This and `goawayLastStreamID` are from the last GOAWAY received; both are 0 before the first. */
  goawayCode = 0;
  goawayLastStreamID = 0;
  /** The settings that the peer has acknowledged. Newer ones wait in `unacknowledgedSettings`. */
  localSettings = INITIAL_SETTINGS;
  remoteSettings = INITIAL_SETTINGS;
  /** The connection-level send window, in bytes. Each stream's `sendNext` subtracts what it sends. */
  window = INITIAL_WINDOW_SIZE;
  /** The streams that have an id. The subclasses add them, and `ended` removes them. */
  protected readonly streams = new Map<number, Http2Stream>();
  readonly transport: SessionSocket;
  /** The id of the last stream that the peer opened. */
  protected lastStream = 0;
  private readonly limits: SessionLimits;
  private readonly options: SessionOptions;
  private readonly guardedSocket: object;
  private readonly reader = new FrameReader();
  private readonly headerDecoder = new HeaderDecoder();
  private readonly tasks = new TaskQueue();
  private readonly idle = new IdleTimeout(this);
  private readonly receiveWindow = new ReceiveWindow(INITIAL_WINDOW_SIZE);
  private readonly pings: { payload: Buffer; since: number; done: PingDone }[] = [];
  private readonly unacknowledgedSettings: {
    settings: Partial<Settings>;
    since: number;
    done: SettingsDone | undefined;
  }[] = [];
  private destroyCode: number = CODE.none;
  private isCorked = false;

  constructor(transport: SessionSocket, options: SessionOptions) {
    super();
    refuseOptions('http2', options);
    // Validates the settings before anything is sent.
    packSettings({ ...options.settings });
    this.transport = transport;
    this.options = options;
    this.limits = new SessionLimits(options);
    this.guardedSocket = createSessionSocketProxy(transport, this);
    transport.on('error', (error: NodeJS.ErrnoException) => {
      // A reset is expected after the peer's GOAWAY.
      const isExpected = error.code === 'ECONNRESET' && this.goawayLastStreamID > 0;
      this.tasks.add(() => this.destroy(isExpected ? undefined : error));
    });
    transport.on('close', () => this.tasks.add(() => this.handleSocketClose()));
    if (transport.connecting === true || transport.secureConnecting === true)
      transport.once(transport.encrypted === true ? 'secureConnect' : 'connect', () => this.begin());
    else this.begin();
  }

  get socket(): object | undefined {
    return this.destroyed ? undefined : this.guardedSocket;
  }

  /** Whether a header that has a single value may be sent with several. */
  get allowsRepeatedFields(): boolean {
    return this.options.strictSingleValueFields === false;
  }

  get pendingSettingsAck(): boolean {
    return this.unacknowledgedSettings.length > 0;
  }

  /** The origins that this connection serves. */
  get originSet(): readonly string[] | undefined {
    const { transport } = this;
    if (this.encrypted !== true || this.destroyed) return undefined;
    const { servername, remoteAddress = '', remotePort = 443 } = transport;
    return [new URL(`https://${servername || remoteAddress}:${remotePort}`).origin];
  }

  get state(): object {
    if (this.connecting || this.destroyed) return {};
    const { size } = this.receiveWindow;
    return {
      effectiveLocalWindowSize: size,
      effectiveRecvDataLength: 0,
      nextStreamID: this.nextStream,
      localWindowSize: size,
      lastProcStreamID: this.lastStream,
      remoteWindowSize: this.window,
      outboundQueueSize: 0,
      deflateDynamicTableSize: 0,
      inflateDynamicTableSize: 0,
    };
  }

  /** The error code with which the session closed, or is closing. */
  get endCode(): number {
    return this.goawayCode || this.destroyCode;
  }

  setTimeout(ms: number, listener?: () => void): this {
    if (!this.destroyed) this.idle.set(ms, listener);
    return this;
  }

  setLocalWindowSize(size: number): void {
    if (this.destroyed) throw http2Error('ERR_HTTP2_INVALID_SESSION');
    expectInteger('windowSize', size, 0, 2 ** 31 - 1);
    const more = size - this.receiveWindow.size;
    this.receiveWindow.size = size;
    if (more > 0) this.sendWindowUpdate(0, more);
  }

  settings(settings: Partial<Settings>, done?: SettingsDone): void {
    if (this.destroyed) throw http2Error('ERR_HTTP2_INVALID_SESSION');
    expectObjectIfGiven('settings', settings);
    if (Boolean(done)) expectFunction('callback', done);
    const payload = packSettings(settings);
    this.unacknowledgedSettings.push({ settings, since: program().kernel.now, done });
    if (this.connecting) this.once('connect', () => this.send(FRAME.settings, 0, 0, payload));
    else this.send(FRAME.settings, 0, 0, payload);
  }

  ping(...given: unknown[]): boolean {
    if (this.destroyed) throw http2Error('ERR_HTTP2_INVALID_SESSION');
    const [first, second] = given;
    const [data, done] = typeof first === 'function' ? [undefined, first] : [first, second];
    if (Boolean(data)) expectBuffer('payload', data);
    const payload = data instanceof Uint8Array ? Buffer.from(data) : Buffer.alloc(8);
    if (payload.length !== 8)
      throw withCode(new RangeError('HTTP2 ping payload must be 8 bytes'), 'ERR_HTTP2_PING_LENGTH');
    expectFunction('callback', done);
    const { now } = program().kernel;
    if (this.connecting || this.closed || this.pings.length >= MAX_PINGS) {
      process.nextTick(done, http2Error('ERR_HTTP2_PING_CANCEL'), 0, payload);
      return false;
    }
    this.pings.push({ payload, since: now, done });
    this.send(FRAME.ping, 0, 0, payload);
    return true;
  }

  goaway(code: number = CODE.none, lastStream = 0, data: Uint8Array = Buffer.alloc(0)): void {
    if (this.destroyed) throw http2Error('ERR_HTTP2_INVALID_SESSION');
    expectBuffer('opaqueData', data);
    expectNumber('code', code);
    expectNumber('lastStreamID', lastStream);
    if (this.connecting) this.once('connect', () => this.sendGoaway(code, lastStream, data));
    else this.sendGoaway(code, lastStream, data);
  }

  close(done?: () => void): void {
    if (this.closed || this.destroyed) return;
    this.closed = true;
    if (typeof done === 'function') this.once('close', done);
    this.goaway();
    this.enqueue(() => this.destroyIfDrained());
  }

  destroy(reason?: Error | number, given?: number): void {
    if (this.destroyed) return;
    const error =
      typeof reason !== 'number' ? reason : reason === CODE.none ? undefined : sessionError(reason);
    const code =
      given ?? (typeof reason === 'number' ? reason : error === undefined ? CODE.none : CODE.internal);
    if (!this.connecting) this.sendGoaway(code, 0, Buffer.alloc(0));
    this.destroyCode = code;
    this.destroyed = true;
    this.idle.stop();
    this.removeAllListeners('timeout');
    this.cancelQueuedRequests(streamCancelError(error));
    for (const stream of [...this.streams.values()]) stream.destroy(error);
    for (const { done, payload } of this.pings.splice(0))
      done(http2Error('ERR_HTTP2_PING_CANCEL'), 0, payload);
    for (const { done } of this.unacknowledgedSettings.splice(0))
      done?.(http2Error('ERR_HTTP2_SETTINGS_CANCEL'));
    this.finish(error);
  }

  ref(): void {
    this.transport.ref?.();
  }

  unref(): void {
    this.transport.unref?.();
  }

  send(type: number, flags: number, stream: number, payload: Buffer): void {
    this.write(encodeFrame({ type, flags, stream, payload }));
  }

  /** Writes bytes to the socket. All writes within one tick are sent together. */
  protected write(bytes: Buffer): void {
    const { transport } = this;
    if (this.destroyed || transport.destroyed || transport.writableEnded) return;
    if (!this.isCorked) {
      this.isCorked = true;
      transport.cork();
      process.nextTick(() => {
        this.isCorked = false;
        transport.uncork();
      });
    }
    transport.write(bytes);
  }

  sendHeaders(id: number, fields: readonly Field[], isLast: boolean): void {
    this.limits.sent(fields);
    const flags = isLast ? END_STREAM : 0;
    for (const frame of headerFrames(id, flags, encodeFields(fields), this.remoteSettings.maxFrameSize))
      this.send(frame.type, frame.flags, id, frame.payload);
  }

  /** Sends a WINDOW_UPDATE for a stream, or with 0 for the connection. */
  sendWindowUpdate(stream: number, bytes: number): void {
    const payload = Buffer.alloc(4);
    payload.writeUInt32BE(bytes);
    this.send(FRAME.windowUpdate, 0, stream, payload);
  }

  /**
   * Queues an action of the session, such as handling a frame. It runs after all actions queued earlier, once
   * their ticks and promises have settled.
   */
  enqueue(action: () => void): void {
    this.tasks.add(action);
  }

  /** Called when a stream is destroyed. */
  ended(stream: Http2Stream): void {
    if (stream.id !== undefined) this.streams.delete(stream.id);
    this.enqueue(() => this.destroyIfDrained());
  }

  touch(): void {
    this.idle.touch();
  }

  /** The id of the next stream that this endpoint opens. */
  protected abstract get nextStream(): number;

  /** Whether any requests are queued, waiting for the connection or for a free stream. */
  protected abstract get hasQueuedRequests(): boolean;

  /** Cancels the queued requests. */
  protected abstract cancelQueuedRequests(reason: Error): void;

  /** Handles HEADERS on an unknown stream. */
  protected abstract handleNewStream(id: number, fields: readonly Field[], flags: number): void;

  /** Starts the protocol. With a connected transport, it runs before a subclass's fields are initialized. */
  protected begin(): void {
    const { transport, options } = this;
    if (this.destroyed) return;
    this.connecting = false;
    this.encrypted = transport.encrypted === true;
    this.alpnProtocol = this.encrypted ? transport.alpnProtocol : 'h2c';
    this.settings({ ...options.settings });
    if (options.connectionWindowSize !== undefined) this.setLocalWindowSize(options.connectionWindowSize);
    transport.on('data', (data: Buffer) => this.handleData(data));
    process.nextTick(() => this.emit('connect', this, transport));
  }

  /** Handles received bytes. */
  protected handleData(data: Buffer): void {
    const frames = this.reader.read(data, this.localSettings.maxFrameSize);
    if (frames === null) this.tasks.add(() => this.destroy(protocolError(), CODE.frameSize));
    else for (const frame of frames) this.tasks.add(() => this.handle(frame));
  }

  private handle(frame: Frame): void {
    if (this.destroyed) return;
    if (!hasValidLength(frame)) {
      this.destroy(protocolError(), CODE.frameSize);
      return;
    }
    const { type, flags, stream: id, payload } = frame;
    this.touch();
    const stream = this.streams.get(id);
    const isAck = (flags & ACK) !== 0;
    switch (type) {
      case FRAME.data: {
        const granted = this.receiveWindow.consume(payload.length);
        if (granted > 0) this.sendWindowUpdate(0, granted);
        stream?.runInContext(() => stream.handleData(payload, (flags & END_STREAM) !== 0));
        break;
      }
      case FRAME.headers: {
        const fields = this.headerDecoder.decode(payload);
        const unsent = [...this.streams.values()].reduce((sum, each) => sum + each.unsentBytes, 0);
        this.limits.received(fields ?? [], unsent);
        if (fields === null) this.destroy(protocolError(), CODE.compression);
        else if (stream === undefined) this.handleNewStream(id, fields, flags);
        else stream.runInContext(() => stream.handleHeaders(fields, flags));
        break;
      }
      case FRAME.reset:
        if (this.type === 0) this.limits.reset();
        stream?.runInContext(() => stream.handlePeerReset(payload.readUInt32BE()));
        break;
      case FRAME.settings:
        if (isAck) this.handleSettingsAck();
        else this.handleSettings(payload);
        break;
      case FRAME.ping:
        if (isAck) this.handlePingAck(payload);
        else {
          this.send(FRAME.ping, ACK, 0, payload);
          this.emit('ping', payload);
        }
        break;
      case FRAME.goaway:
        this.handleGoaway(payload);
        break;
      case FRAME.windowUpdate:
        if (id === 0) this.window += payload.readUInt32BE();
        else if (stream !== undefined) stream.window += payload.readUInt32BE();
        this.transmit();
        break;
      default:
    }
  }

  /** Sends queued data as far as flow control allows, one frame per stream in turn. */
  private transmit(): void {
    for (let hasSent = true; hasSent;) {
      hasSent = false;
      for (const stream of this.streams.values()) if (stream.sendNext()) hasSent = true;
    }
  }

  private handleSettings(payload: Buffer): void {
    const before = this.remoteSettings.initialWindowSize;
    this.remoteSettings = applySettings(payload, this.remoteSettings);
    const more = this.remoteSettings.initialWindowSize - before;
    for (const stream of this.streams.values()) stream.window += more;
    this.send(FRAME.settings, ACK, 0, Buffer.alloc(0));
    this.emit('remoteSettings', this.remoteSettings);
    this.transmit();
  }

  /** Handles a SETTINGS ACK. */
  private handleSettingsAck(): void {
    const taken = this.unacknowledgedSettings.shift();
    if (taken === undefined) return;
    this.localSettings = applySettings(packSettings(taken.settings), this.localSettings);
    taken.done?.(null, this.localSettings, (program().kernel.now - taken.since) / 1000);
    this.emit('localSettings', this.localSettings);
  }

  private handlePingAck(payload: Buffer): void {
    const ping = this.pings.shift();
    ping?.done(null, (program().kernel.now - ping.since) / 1000, payload);
  }

  private handleGoaway(payload: Buffer): void {
    const [last, code] = [payload.readUInt32BE(), payload.readUInt32BE(4)];
    this.goawayCode = code;
    this.goawayLastStreamID = last;
    this.emit('goaway', code, last, payload.length > 8 ? payload.subarray(8) : undefined);
    // Streams that the peer has not processed can be retried elsewhere.
    for (const [id, stream] of [...this.streams])
      if (id > last && id % 2 === this.nextStream % 2) stream.handlePeerReset(CODE.refused);
    if (code === CODE.none) this.close();
    else this.destroy(sessionError(code), CODE.none);
  }

  private sendGoaway(code: number, lastStream: number, data: Uint8Array): void {
    const head = Buffer.alloc(8);
    head.writeUInt32BE(lastStream > 0 ? lastStream : this.lastStream);
    head.writeUInt32BE(code, 4);
    this.send(FRAME.goaway, 0, 0, Buffer.concat([head, data]));
  }

  private destroyIfDrained(): void {
    if (this.closed && this.streams.size === 0 && !this.hasQueuedRequests) this.destroy();
  }

  /** Handles the close of the underlying connection. */
  private handleSocketClose(): void {
    if (this.destroyed) return;
    const error = this.connecting ? http2Error('ERR_SOCKET_CLOSED') : undefined;
    // Completely received streams stay readable.
    for (const [id, stream] of [...this.streams])
      if (stream.isComplete) this.streams.delete(id);
      else stream.close(CODE.cancel);
    this.closed = true;
    this.destroy(error, CODE.none);
  }

  /** Closes the connection, then emits any `error` and `close`. */
  private finish(error: Error | undefined): void {
    const { transport } = this;
    const emitClose = (): void => {
      if (error !== undefined) this.emit('error', error);
      this.emit('close');
    };
    if (transport.destroyed) {
      process.nextTick(emitClose);
      return;
    }
    transport.once('close', emitClose);
    transport.resume();
    transport.end(() => {
      if (!this.closed) setImmediate(() => transport.destroy(error));
    });
  }
}
