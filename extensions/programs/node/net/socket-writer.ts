import type { Transport } from '../../os/tcp/transport.ts';
import {
  brokenPipeError,
  closedBeforeConnectionError,
  socketClosedError,
  writeError,
} from './socket-errors.ts';
import type { Socket } from './socket.ts';
import { bytesOf, lengthOf } from './written-bytes.ts';
import type { WrittenChunk } from './written-bytes.ts';

/** The callback of a stream's `_write`, `_final` or `_destroy`. */
export type Done = (error?: Error | null) => void;

/**
 * Passes a socket's writes to its connection, counts their bytes, and completes them. The stream has at most one
 * write in progress, which may wait for the connection to open or to drain.
 */
export class SocketWriter {
  /** The number of bytes passed to the connection. */
  sentBytes = 0;
  private readonly socket: Socket;
  /** The number of bytes of a write that waits because the socket is still connecting. */
  private waitingBytes = 0;
  /** The callback of a write that is blocked by backpressure. */
  private blocked: Done | null = null;
  /** Whether the peer has reset the connection after its FIN, so that writes fail with `EPIPE`. */
  private isBroken = false;
  /** The size of the write queue at the last check, to detect progress. */
  private lastQueued = 0;

  constructor(socket: Socket) {
    this.socket = socket;
  }

  get isBlocked(): boolean {
    return this.blocked !== null;
  }

  /** The number of bytes that the program has written, including those that are still in the stream's buffer. */
  get totalBytes(): number {
    const { writableBuffer = [] } = this.socket as { writableBuffer?: readonly WrittenChunk[] };
    let bytes = this.sentBytes + this.waitingBytes;
    for (const { chunk, encoding } of writableBuffer) bytes += lengthOf(chunk, encoding);
    return bytes;
  }

  /** Implements `_write`. `connection` is null if the socket has none. */
  write(connection: Transport | null, chunk: Buffer | string, encoding: BufferEncoding, done: Done): void {
    const { socket } = this;
    if (socket.connecting) {
      this.writeOnceConnected(chunk, encoding, done);
      return;
    }
    if (connection === null || socket._handle === null) {
      const failure = this.isBroken ? brokenPipeError() : writeError('EBADF', -9);
      done(socket._handle === null ? socketClosedError() : failure);
      return;
    }
    const data = bytesOf(chunk, encoding);
    this.sentBytes += data.length;
    socket._unrefTimer();
    if (connection.write(data)) {
      done();
      return;
    }
    this.blocked = done;
    this.lastQueued = socket.queued;
  }

  private writeOnceConnected(chunk: Buffer | string, encoding: BufferEncoding, done: Done): void {
    const { socket } = this;
    this.waitingBytes = lengthOf(chunk, encoding);
    const failed = (): void => done(closedBeforeConnectionError());
    socket.once('close', failed);
    socket.once('connect', () => {
      socket.off('close', failed);
      this.waitingBytes = 0;
      socket._write(chunk, encoding, done);
    });
  }

  /** Completes the blocked write: the buffer has drained, or the connection has failed. */
  complete(error: Error | null): void {
    const { blocked } = this;
    this.blocked = null;
    if (blocked !== null) this.socket._unrefTimer();
    blocked?.(error);
  }

  /** Fails the blocked write and all later ones with `EPIPE`. */
  breakPipe(): void {
    this.isBroken = true;
    this.complete(brokenPipeError());
  }

  /** Completes the blocked write of a destroyed socket without an error, since data in flight still arrives. */
  close(): void {
    if (this.blocked !== null) process.nextTick(this.blocked);
    this.blocked = null;
  }

  /** Restarts the byte counts, for a socket that connects again. */
  resetCounts(): void {
    this.sentBytes = 0;
    this.waitingBytes = 0;
  }

  /** Returns whether a blocked write has made progress since it began, or since the last check. */
  checkProgress(): boolean {
    const { queued } = this.socket;
    const hasProgressed = queued > 0 && queued !== this.lastQueued;
    if (hasProgressed) this.lastQueued = queued;
    return hasProgressed;
  }
}

/**
 * Handles the peer's FIN: without `allowHalfOpen`, a write after the local end fails with Node's specific `EPIPE`
 * error. For that, the socket gets an own property `write`.
 */
export function failWritesAfterEnd(socket: Socket): void {
  if (socket.allowHalfOpen) return;
  const write = socket.write.bind(socket) as (...given: unknown[]) => boolean;
  socket.write = (...given: unknown[]): boolean => {
    if (!socket.writableEnded) return write(...given);
    const message = 'This socket has been ended by the other party';
    const error = Object.assign(new Error(message), { code: 'EPIPE' });
    const done = given.find((value) => typeof value === 'function') as Done | undefined;
    if (done !== undefined) process.nextTick(done, error);
    socket.destroy(error);
    return false;
  };
}
