import { EventEmitter } from 'node:events';
import { createInterface } from 'node:readline';
import type { Interface } from 'node:readline';
import type { Readable, Writable } from 'node:stream';
import { ReadableStream } from 'node:stream/web';
import type { ReadableByteStreamController } from 'node:stream/web';
import { program } from '../../runtime/current.ts';
import { withCode, expectObject } from '../internal/argument-errors.ts';
import { optionsOf } from './arguments.ts';
import { calls } from './calls.ts';
import { callAsync, fdatasyncAsync, fsyncAsync } from './async-calls.ts';
import { abortable } from './abortable.ts';
import type { AnyStats } from './stats.ts';
import { fileStreams } from './streams.ts';
import type { FileStreams } from './streams.ts';
import { readWhole, writeToDescriptor } from './whole-files.ts';

type Done = (error: Error | null, ...results: unknown[]) => void;

const BUFFER_BYTES = 16_384;

interface ReadOptions {
  readonly buffer?: Uint8Array;
}

/** The `syscall` names in the errors of a file handle. */
type Operation =
  | 'fchmod'
  | 'fchown'
  | 'fdatasync'
  | 'fstat'
  | 'fsync'
  | 'ftruncate'
  | 'futimes'
  | 'read'
  | 'readFile'
  | 'readv'
  | 'write'
  | 'writeFile'
  | 'writev';

/** An object with a null prototype, like Node's results. */
const withNullPrototype = <A extends object>(values: A): A => Object.assign(Object.create(null), values) as A;

/** Simulates the `FileHandle` class of `fs/promises`. */
export class FileHandle extends EventEmitter {
  /** The file descriptor, or -1 once the file is closed. */
  fd: number;
  /** Number of pending operations; `close` waits for them. */
  private pendingOperations = 0;
  /** Whether `readableWebStream` has been called. It is never reset. */
  private isLocked = false;
  /** The `close` in progress, or null. While it waits for pending operations, new ones can still start. */
  private closing: Promise<void> | null = null;
  private onIdle: () => void = () => undefined;

  constructor(descriptor: number) {
    super();
    this.fd = descriptor;
  }

  close(): Promise<void> {
    if (this.fd < 0) return Promise.resolve();
    if (this.closing !== null) return this.closing;
    this.closing = this.end().finally(() => {
      this.closing = null;
    });
    this.emit('close');
    return this.closing;
  }

  private async end(): Promise<void> {
    if (this.pendingOperations > 0)
      await new Promise<void>((resolve) => {
        this.onIdle = resolve;
      });
    const { fd } = this;
    this.fd = -1;
    await callAsync(calls.close(fd));
  }

  /** Every operation on the descriptor goes through this, so that `close` waits for it. */
  private async runOperation<R>(syscall: Operation, work: (descriptor: number) => Promise<R>): Promise<R> {
    if (this.fd < 0) throw Object.assign(new Error('file closed'), { code: 'EBADF', syscall });
    this.pendingOperations += 1;
    try {
      return await work(this.fd);
    } finally {
      this.pendingOperations -= 1;
      if (this.pendingOperations === 0) this.onIdle();
    }
  }

  read(into?: unknown, ...given: unknown[]): Promise<{ bytesRead: number; buffer: Uint8Array }> {
    return this.runOperation('read', async (fd) => {
      // All arguments may be given in one object, and the buffer is optional.
      const isBuffer = ArrayBuffer.isView(into);
      if (!isBuffer && into !== undefined && into !== null) expectObject('options', into);
      const named = (isBuffer ? {} : (into ?? {})) as ReadOptions;
      const buffer = isBuffer ? (into as Uint8Array) : (named.buffer ?? Buffer.alloc(BUFFER_BYTES));
      const [first, length, position] = given;
      const options = isBuffer
        ? typeof first === 'object' && first !== null
          ? first
          : { offset: first ?? 0, length: length ?? undefined, position }
        : named;
      const bytesRead = await callAsync(calls.read(fd, buffer, { ...options }));
      return withNullPrototype({ bytesRead, buffer });
    });
  }

  write<D>(data: D, ...given: unknown[]): Promise<{ bytesWritten: number; buffer: D }> {
    return this.runOperation('write', async (fd) => {
      const bytesWritten = await callAsync(calls.write(fd, data, ...given));
      return withNullPrototype({ bytesWritten, buffer: data });
    });
  }

  writev<B>(buffers: B, position?: unknown): Promise<{ bytesWritten: number; buffers: B }> {
    return this.runOperation('writev', async (fd) => {
      const bytesWritten = await callAsync(calls.writev(fd, buffers, position));
      return withNullPrototype({ bytesWritten, buffers });
    });
  }

  readv<B>(buffers: B, position?: unknown): Promise<{ bytesRead: number; buffers: B }> {
    return this.runOperation('readv', async (fd) => {
      const bytesRead = await callAsync(calls.readv(fd, buffers, position));
      return withNullPrototype({ bytesRead, buffers });
    });
  }

  readFile(options?: unknown): Promise<string | Buffer> {
    return this.runOperation('readFile', (fd) => readWhole(fd, options));
  }

  writeFile(data: unknown, options?: unknown): Promise<void> {
    return this.runOperation('writeFile', (fd) => writeToDescriptor(fd, data, options));
  }

  appendFile(data: unknown, options?: unknown): Promise<void> {
    return this.writeFile(data, options);
  }

  stat(options?: object): Promise<AnyStats> {
    return this.runOperation('fstat', async (fd) =>
      abortable(options, () => callAsync(calls.fstat(fd, options))),
    );
  }

  truncate(size?: number): Promise<void> {
    return this.runOperation('ftruncate', async (fd) => callAsync(calls.ftruncate(fd, size)));
  }

  chmod(mode: unknown): Promise<void> {
    return this.runOperation('fchmod', async (fd) => callAsync(calls.fchmod(fd, mode)));
  }

  chown(user: unknown, group: unknown): Promise<void> {
    return this.runOperation('fchown', async (fd) => callAsync(calls.fchown(fd, user, group)));
  }

  utimes(accessed: unknown, modified: unknown): Promise<void> {
    return this.runOperation('futimes', async (fd) => callAsync(calls.futimes(fd, accessed, modified)));
  }

  sync(): Promise<void> {
    return this.runOperation('fsync', fsyncAsync);
  }

  datasync(): Promise<void> {
    return this.runOperation('fdatasync', fdatasyncAsync);
  }

  createReadStream(options?: object): Readable {
    const { ReadStream } = streamsFor({});
    return new ReadStream('', { ...options, fd: this });
  }

  createWriteStream(options?: object): Writable {
    const { WriteStream } = streamsFor({});
    return new WriteStream('', { ...options, fd: this });
  }

  /** Streams the file in chunks. */
  readableWebStream({ autoClose = false, type = 'bytes' } = {}): ReadableStream {
    const problem =
      this.fd < 0 ? 'closed' : this.closing !== null ? 'closing' : this.isLocked ? 'locked' : null;
    if (problem !== null)
      throw withCode(new Error(`Invalid state: The FileHandle is ${problem}`), 'ERR_INVALID_STATE');
    this.isLocked = true;
    if (type !== 'bytes')
      program().process.emitWarning(
        'A non-"bytes" options.type has no effect. A byte-oriented steam is always created.',
        'ExperimentalWarning',
      );
    let isOver = false;
    const finish = (controller: ReadableByteStreamController): void => {
      if (isOver) return;
      isOver = true;
      controller.close();
      controller.byobRequest?.respond(0);
    };
    return new ReadableStream({
      type: 'bytes',
      start: (controller) => void this.once('close', () => finish(controller)),
      pull: async (controller) => {
        const { bytesRead, buffer } = await this.read();
        if (bytesRead === 0 && autoClose) await this.close();
        if (bytesRead === 0) finish(controller);
        else if (!isOver) controller.enqueue(new Uint8Array(buffer.subarray(0, bytesRead)));
      },
      cancel: async () => {
        isOver = true;
        if (autoClose) await this.close();
      },
    });
  }

  readLines(options?: object): Interface {
    return createInterface({ input: this.createReadStream(options), crlfDelay: Infinity });
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }
}

/**
 * Creates the `ReadStream` and `WriteStream` classes for a program's `fs` module, `own`. A stream operates on
 * a file handle if its `fd` option is one, and otherwise uses `own` by default.
 */
export function streamsFor(own: object): FileStreams {
  return fileStreams((given) => {
    const options = optionsOf(given) as { readonly fd?: unknown };
    const { fd } = options;
    return fd instanceof FileHandle ? { ...options, fd: fd.fd, fs: callsOn(fd) } : { fs: own, ...options };
  });
}

/** Adapts a file handle to the callback-style `fs` functions that Node's streams call. */
function callsOn(handle: FileHandle): object {
  const forwardToCallback = <R>(
    work: Promise<R>,
    done: Done,
    resultsOf: (result: R) => readonly unknown[],
  ): void => {
    work.then(
      (result) => process.nextTick(done, null, ...resultsOf(result)),
      (error: unknown) => process.nextTick(done, error),
    );
  };
  return {
    open() {},
    close: (_fd: number, done: Done) => forwardToCallback(handle.close(), done, () => []),
    read: (_fd: number, buffer: Uint8Array, from: number, length: number, position: unknown, done: Done) =>
      forwardToCallback(handle.read(buffer, from, length, position), done, ({ bytesRead }) => [
        bytesRead,
        buffer,
      ]),
    write: (_fd: number, buffer: Uint8Array, from: number, length: number, position: unknown, done: Done) =>
      forwardToCallback(handle.write(buffer, from, length, position), done, ({ bytesWritten }) => [
        bytesWritten,
        buffer,
      ]),
    writev: (_fd: number, buffers: readonly Uint8Array[], position: number, done: Done) =>
      forwardToCallback(handle.writev(buffers, position), done, ({ bytesWritten }) => [
        bytesWritten,
        buffers,
      ]),
  };
}
