import fs from 'node:fs';
import type { PathLike } from 'node:fs';
import { promisify } from 'node:util';
import { fsConstants } from '../../os/linux/constants.ts';
import { withUnsupportedStubs } from '../unsupported/unsupported.ts';
import {
  withCode,
  expectFunction,
  expectInteger,
  expectObject,
  invalidType,
} from '../internal/argument-errors.ts';
import { abortableCallback } from './abortable.ts';
import { pathOf, secondsOf } from './arguments.ts';
import { toCallbackForm, asyncToCallbackForm } from './callback-api.ts';
import { calls } from './calls.ts';
import { copy, expectCopy } from './copy.ts';
import { exists as isThere } from './exists.ts';
import { Dir, openFolder, openFolderSync } from './dir.ts';
import { toPromiseForm, fdatasyncAsync, fsyncAsync } from './async-calls.ts';
import { promises } from './promises.ts';
import { Dirent, Stats } from './stats.ts';
import { streamsFor } from './file-handle.ts';
import { sync } from './sync.ts';
import { FSWatcher, StatWatcher, fileWatchers, watch } from './watch.ts';
import { appendWhole, readWhole, writeWhole } from './whole-files.ts';
import { loadedOnUse, nodeModule } from '../internal/node-source.ts';
import type { Require } from '../internal/node-source.ts';
import { mkdtempDisposable, mkdtempDisposableSync } from './disposable-folders.ts';
import { globFunctions } from './glob.ts';
import { systemError } from '../../os/disk/system-error.ts';
import type { ErrorCode } from '../../os/disk/system-error.ts';

/** Marks a function for which Node validates the callback after the other arguments, rather than first. */
const isCheckedLast = true;

type Pair = readonly [name: string, other: string];

/**
 * Creates the callback form of an `fs` function such as `read` or `write`, whose callback gets both the byte
 * count and the buffer. With `util.promisify`, it resolves to an object that has these two values under the
 * keys `name` and `other`.
 */
function withBuffer<A extends unknown[]>(call: (...given: A) => () => number, [name, other]: Pair): unknown {
  const form = { after: 2, isCheckedLast };
  const callback = toCallbackForm(call, form, (count = 0, [, buffer]) => [count, buffer]);
  const value = async (...given: A): Promise<object> => ({
    [name]: await toPromiseForm(call)(...given),
    [other]: given[1],
  });
  return Object.defineProperty(callback, promisify.custom, { value });
}

function exists(path: unknown, done: unknown): void {
  expectFunction('cb', done);
  try {
    pathOf(path);
  } catch {
    done(false);
    return;
  }
  const checkExists = toCallbackForm(() => isThere(path), { after: 0 });
  checkExists((_error: unknown, found: boolean) => done(found));
}

Object.defineProperty(exists, promisify.custom, {
  value: toPromiseForm(isThere),
});

/** `fs.read`, which also accepts one options object with an optional buffer. */
function read(descriptor: unknown, ...given: unknown[]): void {
  const done = given.pop();
  const [first, ...others] = given;
  const isBuffer = ArrayBuffer.isView(first) || others.length > 0;
  const { buffer = Buffer.alloc(16_384) } = (isBuffer ? {} : (first ?? {})) as { buffer?: unknown };
  const all = isBuffer ? given : [buffer, first];
  (readPart as (...values: unknown[]) => void)(descriptor, ...all, done);
}

const readPart = withBuffer(calls.read, ['bytesRead', 'buffer']);
Object.defineProperty(read, promisify.custom, {
  value: Reflect.get(readPart as object, promisify.custom) as unknown,
});

/** Implements `fs.openAsBlob`. Node reads the file lazily, whereas this version reads it immediately. */
function openAsBlob(path: unknown, options: unknown = {}): Promise<Blob> {
  expectObject('options', options);
  const { type = '' } = options as { readonly type?: unknown };
  if (typeof type !== 'string') throw invalidType('options.type', 'of type string', type);
  const read = calls.readFile(pathOf(path));
  try {
    return Promise.resolve(new Blob([read() as Buffer<ArrayBuffer>], { type }));
  } catch (error) {
    const { code, errno } = error as NodeJS.ErrnoException;
    if (errno !== undefined) throw systemError(code as ErrorCode, 'stat', pathOf(path));
    throw withCode(new TypeError('Unable to open file as blob'), 'ERR_INVALID_ARG_VALUE');
  }
}

/**
 * Prepares the callback form of `fs.truncate`, which validates the length synchronously, before the file is
 * opened.
 */
const truncate = (path: unknown, size: unknown = 0): (() => void) => {
  expectInteger('len', size);
  return calls.truncate(path, size);
};

/** Callback positions for functions that take exactly one, two or three arguments before the callback. */
const ONE = { after: 1, maxArguments: 1 };
const TWO = { after: 2, maxArguments: 2 };
const THREE = { after: 3, maxArguments: 3 };
/** The callback position for functions that take one required and one optional argument before it. */
const ONE_OR_TWO = { after: 1, maxArguments: 2 };

/**
 * The callback-style `fs` functions. `after` is the number of required arguments before the callback.
 * `toCallbackForm` makes one system call. `asyncToCallbackForm` runs its first argument, and uses the second
 * only to validate.
 */
const callbacks = {
  access: toCallbackForm(calls.access, { ...ONE_OR_TWO, isCheckedLast }),
  appendFile: asyncToCallbackForm(appendWhole, calls.writeFile, { after: 2 }),
  chmod: toCallbackForm(calls.chmod, { ...TWO, isCheckedLast }),
  chown: toCallbackForm(calls.chown, THREE),
  close: (...given: unknown[]): void => {
    const [descriptor, done = () => undefined] = given;
    toCallbackForm(calls.close, ONE)(descriptor, done);
  },
  copyFile: toCallbackForm(calls.copyFile, { after: 2, maxArguments: 3, isCheckedLast }),
  cp: asyncToCallbackForm(copy, expectCopy, { after: 2, maxArguments: 3 }),
  exists,
  fchmod: toCallbackForm(calls.fchmod, { ...TWO, isCheckedLast }),
  fchown: toCallbackForm(calls.fchown, { ...THREE, isCheckedLast }),
  fdatasync: asyncToCallbackForm(fdatasyncAsync, calls.fdatasync, ONE),
  fstat: abortableCallback(toCallbackForm(calls.fstat, ONE_OR_TWO)),
  fsync: asyncToCallbackForm(fsyncAsync, calls.fsync, ONE),
  ftruncate: toCallbackForm(calls.ftruncate, { ...ONE_OR_TWO, isCheckedLast }),
  futimes: toCallbackForm(calls.futimes, { ...THREE, isCheckedLast }),
  lchown: toCallbackForm(calls.lchown, THREE),
  link: toCallbackForm(calls.link, TWO),
  lstat: abortableCallback(toCallbackForm(calls.lstat, ONE_OR_TWO)),
  lutimes: toCallbackForm(calls.lutimes, THREE),
  mkdir: toCallbackForm(calls.mkdir, ONE_OR_TWO),
  mkdtemp: toCallbackForm(calls.mkdtemp, ONE_OR_TWO),
  open: toCallbackForm(calls.open, { after: 1, maxArguments: 3, isCheckedLast }),
  opendir: toCallbackForm(openFolder, { ...ONE_OR_TWO, name: 'callback' }),
  read,
  readFile: asyncToCallbackForm(readWhole, calls.readFile, { after: 1 }),
  readdir: toCallbackForm(calls.readdir, ONE_OR_TWO),
  readlink: toCallbackForm(calls.readlink, ONE_OR_TWO),
  readv: withBuffer(calls.readv, ['bytesRead', 'buffers']),
  realpath: Object.assign(toCallbackForm(calls.realpath, ONE_OR_TWO), {
    native: toCallbackForm(calls.nativeRealpath, { after: 1 }),
  }),
  rename: toCallbackForm(calls.rename, TWO),
  rm: toCallbackForm(calls.rm, { ...ONE_OR_TWO, isCheckedLast }),
  rmdir: toCallbackForm(calls.rmdir, ONE_OR_TWO),
  stat: abortableCallback(toCallbackForm(calls.stat, ONE_OR_TWO)),
  statfs: toCallbackForm(calls.statfs, ONE_OR_TWO),
  symlink: toCallbackForm(calls.symlink, { after: 0 }),
  truncate: toCallbackForm(truncate, { ...ONE_OR_TWO, isCheckedLast }),
  unlink: toCallbackForm(calls.unlink, ONE),
  utimes: toCallbackForm(calls.utimes, THREE),
  write: withBuffer(calls.write, ['bytesWritten', 'buffer']),
  writeFile: asyncToCallbackForm(writeWhole, calls.writeFile, { after: 2 }),
  writev: withBuffer(calls.writev, ['bytesWritten', 'buffer']),
};

const HINT = 'Programs can read, write, move, watch and sync files and folders. Use these functions.';

/**
 * Creates the simulated `node:fs`, which operates on the disk of the program's machine. Each program gets its
 * own copy, which it may modify.
 */
export function fsModule(require: Require): object {
  const { glob, globSync, iterate } = globFunctions(require);
  const Utf8Stream = loadedOnUse('Utf8Stream', () =>
    nodeModule('internal/streams/fast-utf8-stream', require),
  );
  const module: object = {};
  const { ReadStream, WriteStream } = streamsFor(module);
  const own = {
    ...sync,
    ...callbacks,
    ...fileWatchers(),
    Dir,
    Dirent,
    FSWatcher,
    FileReadStream: ReadStream,
    FileWriteStream: WriteStream,
    ReadStream,
    StatWatcher,
    Stats,
    // A getter keeps the isolation from loading the class.
    get Utf8Stream() {
      return Utf8Stream;
    },
    WriteStream,
    _toUnixTimestamp: secondsOf,
    constants: fsConstants,
    // Old programs call these with `new`.
    createReadStream: function createReadStream(path: PathLike, options?: object) {
      return new ReadStream(path, options);
    },
    createWriteStream: function createWriteStream(path: PathLike, options?: object) {
      return new WriteStream(path, options);
    },
    glob,
    globSync,
    mkdtempDisposableSync,
    openAsBlob,
    opendirSync: openFolderSync,
    promises: withUnsupportedStubs('fs.promises', fs.promises, HINT, {
      ...promises,
      glob: iterate,
      mkdtempDisposable,
    }),
    watch,
  };
  return Object.defineProperties(
    module,
    Object.getOwnPropertyDescriptors(withUnsupportedStubs('fs', fs, HINT, own)),
  );
}
