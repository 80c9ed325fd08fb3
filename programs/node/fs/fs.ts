import fs from 'node:fs';
import type { PathLike } from 'node:fs';
import { promisify } from 'node:util';
import { refusingAll } from '../unsupported/unsupported.ts';
import {
  coded,
  expectFunction,
  expectInteger,
  expectObject,
  invalidType,
} from '../internal/argument-errors.ts';
import { pathOf, secondsOf } from './arguments.ts';
import { called, calledAfter } from './callback-api.ts';
import { calls } from './calls.ts';
import { copy, expectCopy } from './copy.ts';
import { exists as isThere } from './exists.ts';
import { Dir, openFolder, openFolderNow } from './dir.ts';
import { promised, synced } from './async-calls.ts';
import { promises } from './promises.ts';
import { Dirent, Stats } from './stats.ts';
import { streamsFor } from './streams.ts';
import { sync } from './sync.ts';
import { FSWatcher, StatWatcher, fileWatchers, watch } from './watch.ts';
import { appendWhole, readWhole, writeWhole } from './whole-files.ts';

const isCheckedLast = true;

type Pair = readonly [name: string, other: string];

/**
 * The callback form of a function that also passes the buffer. Promisified, it resolves to an object with these two
 * keys.
 */
function withBuffer<A extends unknown[]>(call: (...given: A) => () => number, [name, other]: Pair): unknown {
  const form = { after: 2, isCheckedLast };
  const callback = called(call, form, (count = 0, [, buffer]) => [count, buffer]);
  const value = async (...given: A): Promise<object> => ({
    [name]: await promised(call)(...given),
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
  const look = called(() => isThere(path), { after: 0 });
  look((_error: unknown, found: boolean) => done(found));
}

Object.defineProperty(exists, promisify.custom, {
  value: promised(isThere),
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

/** Node reads the file lazily; this blob reads it at once. */
function openAsBlob(path: unknown, options: unknown = {}): Promise<Blob> {
  expectObject('options', options);
  const { type = '' } = options as { readonly type?: unknown };
  if (typeof type !== 'string') throw invalidType('options.type', 'of type string', type);
  const read = calls.readFile(pathOf(path));
  try {
    return Promise.resolve(new Blob([read()], { type }));
  } catch {
    throw coded(new TypeError('Unable to open file as blob'), 'ERR_INVALID_ARG_VALUE');
  }
}

/** Validates the length synchronously, before the file is opened. */
const truncate = (path: unknown, size: unknown = 0): (() => void) => {
  expectInteger('len', size);
  return calls.truncate(path, size);
};

/** After how many arguments the callback comes. */
const ONE = { after: 1, most: 1 };
const TWO = { after: 2, most: 2 };
const THREE = { after: 3, most: 3 };
/** The callback follows one required and one optional argument. */
const ONE_OR_TWO = { after: 1, most: 2 };

/** The functions with callbacks. */
const callbacks = {
  access: called(calls.access, { ...ONE_OR_TWO, isCheckedLast }),
  appendFile: calledAfter(appendWhole, calls.writeFile, { after: 2 }),
  chmod: called(calls.chmod, { ...TWO, isCheckedLast }),
  chown: called(calls.chown, THREE),
  close: (...given: unknown[]): void => {
    const [descriptor, done = () => undefined] = given;
    called(calls.close, ONE)(descriptor, done);
  },
  copyFile: called(calls.copyFile, { after: 2, most: 3, isCheckedLast }),
  cp: calledAfter(copy, expectCopy, { after: 2, most: 3 }),
  exists,
  fchmod: called(calls.fchmod, { ...TWO, isCheckedLast }),
  fchown: called(calls.fchown, { ...THREE, isCheckedLast }),
  fdatasync: calledAfter(synced, calls.fsync, ONE),
  fstat: called(calls.fstat, ONE_OR_TWO),
  fsync: calledAfter(synced, calls.fsync, ONE),
  ftruncate: called(calls.ftruncate, { ...ONE_OR_TWO, isCheckedLast }),
  futimes: called(calls.futimes, { ...THREE, isCheckedLast }),
  lchown: called(calls.lchown, THREE),
  link: called(calls.link, TWO),
  lstat: called(calls.lstat, ONE_OR_TWO),
  lutimes: called(calls.lutimes, THREE),
  mkdir: called(calls.mkdir, ONE_OR_TWO),
  mkdtemp: called(calls.mkdtemp, ONE_OR_TWO),
  open: called(calls.open, { after: 1, most: 3, isCheckedLast }),
  opendir: called(openFolder, { ...ONE_OR_TWO, name: 'callback' }),
  read,
  readFile: calledAfter(readWhole, calls.readFile, { after: 1 }),
  readdir: called(calls.readdir, ONE_OR_TWO),
  readlink: called(calls.readlink, ONE_OR_TWO),
  readv: withBuffer(calls.readv, ['bytesRead', 'buffers']),
  realpath: Object.assign(called(calls.realpath, ONE_OR_TWO), {
    native: called(calls.nativeRealpath, { after: 1 }),
  }),
  rename: called(calls.rename, TWO),
  rm: called(calls.rm, { ...ONE_OR_TWO, isCheckedLast }),
  rmdir: called(calls.rmdir, ONE_OR_TWO),
  stat: called(calls.stat, ONE_OR_TWO),
  statfs: called(calls.statfs, ONE_OR_TWO),
  symlink: called(calls.symlink, { after: 0 }),
  truncate: called(truncate, { ...ONE_OR_TWO, isCheckedLast }),
  unlink: called(calls.unlink, ONE),
  utimes: called(calls.utimes, THREE),
  write: withBuffer(calls.write, ['bytesWritten', 'buffer']),
  writeFile: calledAfter(writeWhole, calls.writeFile, { after: 2 }),
  writev: withBuffer(calls.writev, ['bytesWritten', 'buffer']),
};

const HINT = 'Programs can read, write, move, watch and sync files and folders. Use these functions.';

/** `node:fs`, on the disk of the program's machine. Created per program, which may modify it. */
export function fsModule(): object {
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
    WriteStream,
    _toUnixTimestamp: secondsOf,
    // Old programs call these with `new`.
    createReadStream: function createReadStream(path: PathLike, options?: object) {
      return new ReadStream(path, options);
    },
    createWriteStream: function createWriteStream(path: PathLike, options?: object) {
      return new WriteStream(path, options);
    },
    openAsBlob,
    opendirSync: openFolderNow,
    promises: refusingAll('fs.promises', fs.promises, HINT, promises),
    watch,
  };
  return Object.defineProperties(module, Object.getOwnPropertyDescriptors(refusingAll('fs', fs, HINT, own)));
}
