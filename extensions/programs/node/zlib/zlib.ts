import { Transform } from 'node:stream';
import zlib from 'node:zlib';
import { program, currentProgramOrNull } from '../../runtime/current.ts';
import { CALLBACK_CALL_OWNER, LOOP_TURN_MICROS } from '../../runtime/timer-queue.ts';
import { unsupportedFunction } from '../unsupported/unsupported.ts';
import { captureContext } from '../timers/timers.ts';

type Call = (...given: unknown[]) => unknown;

/**
 * The native handle of a `node:zlib` stream. Its `write` does the same work as `writeSync`, but in Node's
 * thread pool.
 */
interface Handle {
  init: Call;
  write: Call;
  writeSync: Call;
  close: Call;
  reset: Call;
  onerror: Call;
}

/** Whether the zlib streams that Node is creating right now belong to a program. */
let isForProgram = false;
let areHandlesPatched = false;

/** Makes a handle do its work in the program's next event loop iteration. `onWritten` is Node's completion callback. */
function workInTurns(handle: Handle, onWritten: Call): void {
  const inZlibContext = captureContext('ZLIB');
  const { close, reset } = handle;
  let isClosed = false;
  let isWriting = false;
  handle.reset = () => {
    if (isWriting) throw new Error('Cannot reset zlib stream while a write is in progress');
    return reset.call(handle);
  };
  handle.close = () => {
    isClosed = true;
    return close.call(handle);
  };
  const work = (given: readonly unknown[]): void => {
    const { onerror } = handle;
    let hasFailed = false;
    isWriting = false;
    handle.onerror = (...error) => {
      hasFailed = true;
      return onerror.apply(handle, error);
    };
    if (!isClosed) handle.writeSync(...given);
    handle.onerror = onerror;
    if (!hasFailed) onWritten.call(handle);
  };
  handle.write = (...given) => {
    isWriting = true;
    program().kernel.after(LOOP_TURN_MICROS, () => inZlibContext(() => work(given)), CALLBACK_CALL_OWNER);
  };
}

/** Patches `init` of the handles, the only place where Node passes the completion callback. */
function patchHandles(): void {
  areHandlesPatched = true;
  for (const name of ['Inflate', 'BrotliDecompress', 'ZstdCompress', 'ZstdDecompress', 'BrotliCompress']) {
    const Stream = Reflect.get(zlib, name) as (new () => { _handle: Handle; close(): void }) | undefined;
    if (Stream === undefined) continue;
    const stream = new Stream();
    const prototype = Object.getPrototypeOf(stream._handle) as Handle;
    stream.close();
    const { init } = prototype;
    prototype.init = function (this: Handle, ...given) {
      if (isForProgram) workInTurns(this, given.find((each) => typeof each === 'function') as Call);
      return init.apply(this, given);
    };
  }
}

function forProgram<R>(make: () => R): R {
  if (!areHandlesPatched) patchHandles();
  const before = isForProgram;
  isForProgram = currentProgramOrNull() !== null;
  try {
    return make();
  } finally {
    isForProgram = before;
  }
}

/** Wraps a Node function or class that creates zlib streams, so that these do not use the thread pool. */
export function withoutThreads<F extends object>(real: F): F {
  return new Proxy(real, {
    apply: (target, self, given) => forProgram(() => Reflect.apply(target as Call, self, given)),
    construct: (target, given, newTarget) =>
      forProgram(() => Reflect.construct(target as Call, given, newTarget) as object),
  });
}

/** Like Node's `fetch`, the decoders accept a compressed stream that lacks its end. */
const LENIENT = { finishFlush: zlib.constants.Z_SYNC_FLUSH };

/** Decodes `deflate` with or without zlib's header, as the first byte shows. Some servers leave it out. */
function createAnyInflate(): Transform {
  let inflate: Transform | undefined;
  return new Transform({
    transform(chunk: Buffer, _encoding, done) {
      const create = ((chunk[0] ?? 0) & 0x0f) === 8 ? zlib.createInflate : zlib.createInflateRaw;
      inflate ??= forProgram(() => create(LENIENT))
        .on('data', (data) => this.push(data))
        .on('error', (error) => this.destroy(error));
      inflate.write(chunk, done);
    },
    flush(done) {
      if (inflate === undefined || inflate.readableEnded) done();
      else inflate.on('end', done).end();
    },
  });
}

const DECODERS = new Map<string, () => Transform>([
  ['gzip', () => zlib.createGunzip(LENIENT)],
  ['x-gzip', () => zlib.createGunzip(LENIENT)],
  ['deflate', createAnyInflate],
  ['br', () => zlib.createBrotliDecompress({ finishFlush: zlib.constants.BROTLI_OPERATION_FLUSH })],
  ['zstd', () => zlib.createZstdDecompress()],
]);

/**
 * Creates the streams through which a body with this `Content-Encoding` passes, in order. If any of its codings
 * is unknown, there are none: the Fetch standard leaves such a body as it is.
 */
export function decodersOf(encoding: string): readonly Transform[] {
  const factories = encoding.split(',').map((coding) => DECODERS.get(coding.trim().toLowerCase()));
  return factories.every((create) => create !== undefined) ? factories.reverse().map(forProgram) : [];
}

/** The ZIP APIs, which read real files and use the thread pool. */
const ARCHIVES = ['ZipBuffer', 'ZipEntry', 'ZipFile', 'createZipArchive', 'createZipArchiveSync', 'zipFiles'];

/** Creates the simulated `node:zlib`, which runs Node's implementation without the thread pool. */
export function zlibModule(): object {
  const properties: PropertyDescriptorMap = Object.getOwnPropertyDescriptors(zlib);
  for (const [name, property] of Object.entries(properties)) {
    const real: unknown = property.value;
    // The table of Node's API may replace an export; `withDetailsOf` restores this afterwards.
    property.configurable = true;
    if (ARCHIVES.includes(name)) {
      const value = unsupportedFunction(`zlib.${name}`, 'Use a package in plain JavaScript, such as fflate.');
      properties[name] = { value, enumerable: true, configurable: true, writable: true };
    } else if (typeof real === 'function' && !name.endsWith('Sync')) property.value = withoutThreads(real);
  }
  return Object.defineProperties({}, properties);
}
