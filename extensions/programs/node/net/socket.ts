import { addAbortSignal } from 'node:stream';
import type { NodeIndex } from '../../../../sim/index.ts';
import { program } from '../../runtime/current.ts';
import type { Connection } from '../../os/tcp/connection.ts';
import type { FailureCode, Transport, ConnectionUser } from '../../os/tcp/transport.ts';
import type { Reader } from '../../os/tcp/receiver.ts';
import type { RunningProgram } from '../../runtime/running-program.ts';
import { systemFailure } from '../../os/tcp/failures.ts';
import { captureContext } from '../timers/timers.ts';
import { LOOP_TURN_MICROS } from '../../runtime/timer-queue.ts';
import { publishTo } from '../diagnostics/diagnostics-channel.ts';
import { IdleTimeout } from './idle-timeout.ts';
import { expectString } from '../internal/argument-errors.ts';
import { inSocketContext } from './socket-context.ts';
import { OnReadBuffer } from './onread-buffer.ts';
import { ConnectionAttempts } from './socket-attempts.ts';
import { SocketDetails } from './socket-details.ts';
import { NO_ADDRESS, endpointAt, endpointsOf } from './socket-endpoints.ts';
import { Handle } from './socket-handle.ts';
import { alreadyConnectedError, socketClosedError, invalidHandleTypeError } from './socket-errors.ts';
import { connectArguments, socketOptions } from './socket-options.ts';
import type { SocketOptions } from './socket-options.ts';
import { expectTarget } from './socket-target.ts';
import type { Target } from './socket-target.ts';
import { SocketWriter, failWritesAfterEnd } from './socket-writer.ts';
import type { Done } from './socket-writer.ts';
import { pathIn } from './unix-socket.ts';
import { joinChunks } from './written-bytes.ts';
import type { WrittenChunk } from './written-bytes.ts';
import type { KeepAliveSettings } from '../../os/tcp/keep-alive.ts';
import { watchPools } from './database-pools.ts';
import { recordError, recordUse } from '../../runtime/error-origins.ts';
import { withSendingLines } from '../../runtime/labels/sending-lines.ts';
import { acceptedTransport } from '../../calls/observed-transport.ts';
import { recordOrigin } from '../../runtime/origins.ts';
import { destinationOf } from '../../os/tcp/addresses.ts';

/**
 * Simulates `net.Socket` on the simulated network: it ties a stream to a connection, from `connect` to `close`.
 * `ConnectionAttempts` finds the peer, and `SocketWriter` handles the writes.
 */
export class Socket extends SocketDetails implements ConnectionUser {
  bytesRead = 0;
  /** The number of the simulation event in which data last arrived. */
  #lastReadEvent = 0;
  readonly #writer = new SocketWriter(this);
  declare timeout?: number;
  readonly #whenClosed: (() => void)[] = [];
  /** Receives data instead of the stream, with the `onread` option. */
  readonly #ownBuffer: OnReadBuffer | null;
  /** Whether reading has stopped, because the socket was paused before its first read or its buffer is full. */
  #isHeld = false;
  /** Whether the stream has ever called `_read`. */
  #wasReadCalled = false;
  readonly #program: RunningProgram;
  /** Null before `open` or `attach`, and after a failure or a close. `_handle` stays until `_destroy`. */
  #connection: Transport | null = null;
  readonly #idle = new IdleTimeout(this);
  #referenced = true;
  #hasSeenEnd = false;
  /** Receives data instead of the stream; see `divertTo`. */
  #reader: Reader | null = null;
  #attempts: ConnectionAttempts | null = null;
  /** Attributes the connection to the code that has called `connect`, although a lookup lies between. */
  #continueLines: (() => void) | undefined;
  #hasPath = false;

  constructor(given?: SocketOptions | number | null) {
    const { signal, onread, ...others } = socketOptions(given);
    // Strings are not converted to buffers, as in Node's sockets.
    super({ allowHalfOpen: false, ...others, autoDestroy: true, decodeStrings: false, emitClose: false });
    this.#program = program();
    this.#program.sockets.add(this);
    this.#ownBuffer = typeof onread?.callback === 'function' ? new OnReadBuffer(this, onread) : null;
    this.on('end', () => failWritesAfterEnd(this));
    if (signal !== undefined && signal !== null) addAbortSignal(signal, this);
  }

  static {
    // As in Node, `bytesWritten` is undefined on objects that are not sockets, such as the prototype.
    Object.defineProperty(this.prototype, 'bytesWritten', {
      get(this: Socket): number | undefined {
        return #writer in this ? this.#writer.totalBytes : undefined;
      },
    });
  }
  declare readonly bytesWritten: number;

  /** Callbacks that run on destroy, before the `close` event. */
  get whenClosed(): (() => void)[] {
    return this.#whenClosed;
  }

  get _bytesDispatched(): number {
    return this.#writer.sentBytes;
  }

  /** The number of written bytes that are blocked by backpressure. */
  get queued(): number {
    return this.#writer.isBlocked ? (this.#connection?.queued ?? 0) : 0;
  }

  get isReading(): boolean {
    return !this.#isHeld;
  }

  /** Whether the socket may keep the program alive; false after `unref()`. */
  get isReferenced(): boolean {
    return this.#referenced;
  }

  /** Sends all further incoming data to `reader` instead of the stream, for TLS. Returns the data buffered so far. */
  divertTo(reader: Reader): Buffer {
    const parts: Buffer[] = [];
    while (this.readableLength > 0) parts.push(Buffer.from(this.read() as Buffer | string));
    this.#reader = reader;
    if (this.#hasSeenEnd) process.nextTick(() => reader.ended());
    else process.nextTick(() => this._read());
    return Buffer.concat(parts);
  }

  /** Sets the byte stream, such as a simulated TCP connection, over which the socket sends and receives. */
  protected set connection(connection: Transport) {
    this.#connection = connection;
  }

  /** Creates the server-side socket for an accepted connection. */
  static fromAccepted(
    connection: Connection,
    server: object,
    options: SocketOptions & { readonly pauseOnConnect?: boolean; readonly host?: string | undefined },
    inContext: (action: () => void) => void,
  ): Socket {
    const { pauseOnConnect = false, host, ...others } = options;
    const socket = new Socket(others);
    socket.server = server;
    socket._server = server;
    if (pauseOnConnect) socket.pause();
    socket.attach(connection, host, inContext);
    return socket;
  }

  get bufferSize(): number | undefined {
    return this.pending && !this.connecting ? undefined : this.writableLength;
  }

  get pending(): boolean {
    return this.#connection === null || this.connecting;
  }

  get readyState(): string {
    if (this.connecting) return 'opening';
    if (this.readable) return this.writable ? 'open' : 'readOnly';
    return this.writable ? 'writeOnly' : 'closed';
  }

  connect(...given: unknown[]): this {
    const [target, listener] = connectArguments(given);
    if (Boolean(target.path)) expectString('options.path', target.path);
    const path = pathIn(target);
    if (path === null) expectTarget(target);
    if (this.destroyed) this.reopen();
    if (listener !== null) this.once('connect', listener);
    if (this.#connection !== null || this.connecting) {
      const failure = alreadyConnectedError(this.connecting);
      process.nextTick(() => this.destroy(failure));
      return this;
    }
    recordOrigin(this.#program, this);
    this.#continueLines = withSendingLines(() => {});
    this.connecting = true;
    this.#hasPath = path !== null;
    this._handle = this.newHandle();
    publishTo('net.client.socket', { socket: this });
    this.#attempts = new ConnectionAttempts(this, target);
    this.#attempts.begin(path);
    return this;
  }

  /** Resets a closed socket's state, so that it can be connected again. */
  private reopen(): void {
    this.undestroy();
    this.#program.sockets.add(this);
    this.#hasSeenEnd = false;
    this.#wasReadCalled = false;
    this.#writer.resetCounts();
    this.bytesRead = 0;
    Reflect.deleteProperty(this, 'write');
  }

  protected newHandle(): Handle {
    return new Handle(this, () => {
      this.#connection?.close();
      this.#connection = null;
    });
  }

  /** Starts an attempt for `#attempts`, abandoning any current one. It ends in `connected` or `failed`. */
  open(peer: NodeIndex, port: number | string, target: Target, address?: string): void {
    const { kernel } = program();
    const { localAddress = '', localPort } = target;
    captureContext(typeof port === 'string' ? 'PIPECONNECTWRAP' : 'TCPCONNECTWRAP');
    this.#connection?.close();
    watchPools(this.#program, port);
    this.#continueLines?.();
    const host = (target.lookup ? address : target.host) || 'localhost';
    const destination = destinationOf(kernel, peer, host);
    const connection = kernel.ports.connect(peer, port, destination, localPort ?? undefined);
    this.#connection = connection;
    const ends = endpointsOf(kernel, connection, address);
    const isBound = kernel.host.has(peer) && /^127\./.test(localAddress);
    this.ends = isBound ? { ...ends, own: endpointAt(localAddress, connection.sender) } : ends;
    connection.use(inSocketContext(this, 'TCPWRAP'));
  }

  connected(): void {
    this.connecting = false;
    this.#attempts?.stop();
    this.applySocketOptions();
    this._unrefTimer();
    this.begin();
    this.emit('connect');
    this.emit('ready');
  }

  received(data: Buffer): boolean {
    // In an agent's pool, data would be taken for the next response. Node's guard against that needs a real handle.
    if (this._handle?.onread?.name === 'freeSocketOnReadGuard') {
      this.destroy();
      return true;
    }
    this.bytesRead += data.length;
    this.#lastReadEvent = program().kernel.event;
    this._unrefTimer();
    const hasRoom = this.#reader?.received(data) ?? this.#ownBuffer?.deliver(data) ?? this.push(data);
    if (!hasRoom) this.#isHeld = true;
    return hasRoom;
  }

  /** Starts reading a new connection, unless the program has paused the socket. */
  private begin(): void {
    if (!this.isPaused()) {
      this.read(0);
      return;
    }
    if (this.#wasReadCalled || this.#connection?.hold === undefined) return;
    this.#isHeld = true;
    this.#connection.hold();
  }

  ended(): void {
    const { kernel } = program();
    // Node reads EOF separately, after the program has handled the preceding data.
    if (this.#lastReadEvent === kernel.event) kernel.after(LOOP_TURN_MICROS, () => this.readEnd(), this);
    else this.readEnd();
  }

  private readEnd(): void {
    this.#hasSeenEnd = true;
    const end = (): void => {
      if (this.destroyed) return;
      this.push(null);
      // Otherwise a socket without a reader would never emit `end`.
      this.read(0);
    };
    if (this.#reader !== null) this.#reader.ended();
    else if (this.#ownBuffer === null) end();
    else this.#ownBuffer.end(end);
  }

  override pause(): this {
    this.#ownBuffer?.pause();
    return super.pause();
  }

  override resume(): this {
    this.#ownBuffer?.resume();
    return super.resume();
  }

  drained(): void {
    this.#writer.complete(null);
  }

  failed(code: FailureCode): void {
    this.#connection = null;
    if (this.#hasSeenEnd && code === 'ECONNRESET') {
      // Reading has ended, so only a write reports the reset.
      this.#writer.breakPipe();
      return;
    }
    const { address, port } = this.ends?.peer ?? NO_ADDRESS;
    const error = systemFailure(code, this.connecting, address, port);
    if (this.connecting) this.#attempts?.onAttemptFailed(error);
    else this.destroy(error);
  }

  setTimeout(given: number, listener?: () => void): this {
    if (this.destroyed) return this;
    this.timeout = given;
    this.#idle.set(given, listener);
    return this;
  }

  /** Frees Node's HTTP parser for this socket, which must not be used afterwards. */
  dispose(): void {
    const parser = Reflect.get(this, 'parser') as { close?(): void } | null | undefined;
    parser?.close?.();
  }

  ref(): this {
    this.#referenced = true;
    return this;
  }

  unref(): this {
    this.#referenced = false;
    return this;
  }

  /** Whether the socket keeps the program alive: only while it is connecting, reading or writing. */
  hasRef(): boolean {
    const isActive = this.connecting || this.writableLength > 0 || !(this.#hasSeenEnd || this.#isHeld);
    return this.#referenced && isActive;
  }

  destroySoon(): void {
    if (this.writable) this.end();
    if (this.writableFinished) this.destroy();
    else this.once('finish', () => this.destroy());
  }

  resetAndDestroy(): this {
    if (this._handle !== null && (this.#hasPath || 'encrypted' in this)) throw invalidHandleTypeError();
    return this._reset();
  }

  /** Sets the keep-alive options of the connection; null turns probes off. */
  _keepAlive(settings: KeepAliveSettings | null): void {
    this.#connection?.keepAlive?.(settings);
  }

  _reset(): this {
    if (this.connecting) this.once('connect', () => this._reset());
    else if (this._handle === null) this.destroy(socketClosedError());
    else {
      this.#connection?.reset();
      this.#connection = null;
      this.destroy();
    }
    return this;
  }

  override _read(): void {
    this.#wasReadCalled = true;
    this.#isHeld = false;
    this.#connection?.resume();
  }

  override _write(chunk: Buffer | string, encoding: BufferEncoding, done: Done): void {
    recordUse(this);
    this.#writer.write(this.#connection, chunk, encoding, done);
  }

  /** Corked writes are sent together, as on a real machine. */
  override _writev(chunks: WrittenChunk[], done: Done): void {
    this._write(joinChunks(chunks), 'latin1', done);
  }

  override _final(done: Done): void {
    // A socket that is not even connecting finishes at once.
    if (this.pending && !this.connecting) {
      done();
      return;
    }
    if (this.pending) {
      this.once('connect', () => this._final(done));
      return;
    }
    captureContext('SHUTDOWNWRAP');
    this.#connection?.end();
    afterMicrotasks(done);
  }

  override _destroy(error: Error | null, done: Done): void {
    this.#writer.close();
    const wasOpened = this._handle !== null;
    this.#program.sockets.delete(this);
    this.connecting = false;
    this.#idle.stop();
    this.#attempts?.stop();
    this.#connection?.close();
    this.#connection = null;
    this._handle = null;
    this.ends = null;
    recordError('socket', this, error);
    done(error);
    for (const each of this.#whenClosed.splice(0)) each();
    if (wasOpened) afterMicrotasks(() => this.emit('close', error !== null));
    else process.nextTick(() => this.emit('close'));
  }

  private attach(
    connection: Connection,
    host: string | undefined,
    inContext: (action: () => void) => void,
  ): void {
    const transport = acceptedTransport(this.#program, connection, this, connection);
    this.#connection = transport;
    this._handle = this.newHandle();
    this.#hasPath = typeof connection.port === 'string';
    this.ends = endpointsOf(program().kernel, connection, host);
    transport.use(inSocketContext(this, 'TCPWRAP', inContext));
    this.applySocketOptions();
    this.begin();
  }

  /** Emits `timeout` when the idle timer fires, unless a slow write has made progress since the last check. */
  _onTimeout(): void {
    if (this.#writer.checkProgress()) this._unrefTimer();
    else this.emit('timeout');
  }

  /** Restarts the idle timeout. */
  _unrefTimer(): void {
    this.#idle.touch();
  }
}

/**
 * Calls back after the pending ticks and microtasks, as Node reports completed operations at the end of a loop
 * iteration.
 */
function afterMicrotasks(callback: () => void): void {
  void Promise.resolve().then(() => process.nextTick(callback));
}
