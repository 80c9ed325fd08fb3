import type { Duplex } from 'node:stream';
import { IdleTimeout } from '../net/idle-timeout.ts';
import { captureContext } from '../timers/timers.ts';
import type { StreamHandle } from './stream-handle.ts';

/*
 * Connects Node's streams to their handles, in place of `internal/stream_base_commons`. That module passes its values
 * through shared memory, in a way that changes between releases.
 */

/** The key under which a handle has its session or stream. */
export const OWNER = Symbol('owner_symbol');
/** The key under which a session or stream has its idle timer. */
export const kTimeout = Symbol('timeout');

const kAfterAsyncWrite = Symbol('kAfterAsyncWrite');
const kBoundSession = Symbol('kBoundSession');
const kHandle = Symbol('kHandle');
const kMaybeDestroy = Symbol('kMaybeDestroy');
const kSession = Symbol('kSession');
const kUpdateTimer = Symbol('kUpdateTimer');

interface WriteRequest {
  readonly bytes: number;
}

/** Node's `Http2Stream`. */
interface Stream extends Duplex {
  readonly [kHandle]: StreamHandle;
  readonly [kSession]?: Stream;
  [kTimeout]: { readonly idle: IdleTimeout; refresh(): void } | null;
  [kAfterAsyncWrite](request: WriteRequest): void;
  [kMaybeDestroy](): void;
  [kUpdateTimer](): void;
  timeout?: number;
}

type Done = (error: null) => void;

const bytesOf = (chunk: Buffer | string, encoding: BufferEncoding): Buffer =>
  typeof chunk === 'string' ? Buffer.from(chunk, encoding) : chunk;

function write(stream: Stream, data: Buffer, done: Done): WriteRequest {
  const request = { bytes: data.length };
  const inContext = captureContext('WRITEWRAP');
  stream[kHandle].write(data, () =>
    inContext(() => {
      if (!stream.destroyed) {
        stream[kUpdateTimer]();
        stream[kAfterAsyncWrite](request);
      }
      done(null);
    }),
  );
  return request;
}

/** The exports of the substitute. */
export const streamBase = {
  kAfterAsyncWrite,
  kBoundSession,
  kHandle,
  kMaybeDestroy,
  kSession,
  kUpdateTimer,
  writeGeneric: (
    stream: Stream,
    chunk: Buffer | string,
    encoding: BufferEncoding,
    done: Done,
  ): WriteRequest => write(stream, bytesOf(chunk, encoding), done),
  writevGeneric: (
    stream: Stream,
    chunks: readonly { chunk: Buffer | string; encoding: BufferEncoding }[],
    done: Done,
  ): WriteRequest =>
    write(stream, Buffer.concat(chunks.map(({ chunk, encoding }) => bytesOf(chunk, encoding))), done),

  onStreamRead(this: StreamHandle & { readonly [OWNER]: Stream }, data: Buffer | null): void {
    const stream = this[OWNER];
    stream[kUpdateTimer]();
    if (data !== null) {
      if (!stream.push(data)) this.readStop();
    } else if (stream.readableEnded) stream[kMaybeDestroy]();
    else {
      stream.on('end', () => stream[kMaybeDestroy]());
      stream.push(null);
      stream.read(0);
    }
  },

  /** Implements `setTimeout` of streams and sessions. */
  setStreamTimeout(this: Stream, ms: number, listener?: unknown): Stream {
    if (this.destroyed) return this;
    const idle = this[kTimeout]?.idle ?? new IdleTimeout(this);
    this[kTimeout] = { idle, refresh: () => idle.touch() };
    this.timeout = ms;
    if (idle.set(ms, listener) > 0) this[kSession]?.[kUpdateTimer]();
    return this;
  },
};
