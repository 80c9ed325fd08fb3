import { calls } from './calls.ts';
import { copySync } from './copy.ts';
import { exists } from './exists.ts';
import { callNow } from './system-call.ts';
import { appending } from './whole-files.ts';

/** The synchronous form of an `fs` function. */
function now<A extends unknown[], R>(call: (...given: A) => () => R): (...given: A) => R {
  return (...given) => callNow(call(...given));
}

/** The synchronous `fs` functions. */
export const sync = {
  accessSync: now(calls.access),
  appendFileSync: (path: unknown, data: unknown, options?: unknown): void =>
    callNow(calls.writeFile(path, data, appending(options))),
  chmodSync: now(calls.chmod),
  chownSync: now(calls.chown),
  closeSync: now(calls.close),
  copyFileSync: now(calls.copyFile),
  cpSync: copySync,
  existsSync: now(exists),
  fchmodSync: now(calls.fchmod),
  fchownSync: now(calls.fchown),
  fdatasyncSync: now(calls.fsync),
  fstatSync: now(calls.fstat),
  fsyncSync: now(calls.fsync),
  ftruncateSync: now(calls.ftruncate),
  futimesSync: now(calls.futimes),
  lchownSync: now(calls.lchown),
  linkSync: now(calls.link),
  lstatSync: now(calls.lstat),
  lutimesSync: now(calls.lutimes),
  mkdirSync: now(calls.mkdir),
  mkdtempSync: now(calls.mkdtemp),
  openSync: now(calls.open),
  readFileSync: now(calls.readFile),
  readSync: now(calls.read),
  readdirSync: now(calls.readdir),
  readlinkSync: now(calls.readlink),
  readvSync: now(calls.readv),
  realpathSync: Object.assign(now(calls.realpath), { native: now(calls.nativeRealpath) }),
  renameSync: now(calls.rename),
  rmSync: now(calls.rm),
  rmdirSync: now(calls.rmdir),
  statSync: now(calls.stat),
  statfsSync: now(calls.statfs),
  symlinkSync: now(calls.symlink),
  truncateSync: now(calls.truncate),
  unlinkSync: now(calls.unlink),
  utimesSync: now(calls.utimes),
  writeFileSync: now(calls.writeFile),
  writeSync: now(calls.write),
  writevSync: now(calls.writev),
};
