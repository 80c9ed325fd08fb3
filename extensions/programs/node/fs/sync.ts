import { calls } from './calls.ts';
import { copySync } from './copy.ts';
import { exists } from './exists.ts';
import { callNow } from './system-call.ts';
import { appendOptions } from './whole-files.ts';

/** The synchronous form of an `fs` function. */
function toSyncForm<A extends unknown[], R>(call: (...given: A) => () => R): (...given: A) => R {
  return (...given) => callNow(call(...given));
}

/** The synchronous `fs` functions. */
export const sync = {
  accessSync: toSyncForm(calls.access),
  appendFileSync: (path: unknown, data: unknown, options?: unknown): void =>
    callNow(calls.writeFile(path, data, appendOptions(options))),
  chmodSync: toSyncForm(calls.chmod),
  chownSync: toSyncForm(calls.chown),
  closeSync: toSyncForm(calls.close),
  copyFileSync: toSyncForm(calls.copyFile),
  cpSync: copySync,
  existsSync: toSyncForm(exists),
  fchmodSync: toSyncForm(calls.fchmod),
  fchownSync: toSyncForm(calls.fchown),
  fdatasyncSync: toSyncForm(calls.fdatasync),
  fstatSync: toSyncForm(calls.fstat),
  fsyncSync: toSyncForm(calls.fsync),
  ftruncateSync: toSyncForm(calls.ftruncate),
  futimesSync: toSyncForm(calls.futimes),
  lchownSync: toSyncForm(calls.lchown),
  linkSync: toSyncForm(calls.link),
  lstatSync: toSyncForm(calls.lstat),
  lutimesSync: toSyncForm(calls.lutimes),
  mkdirSync: toSyncForm(calls.mkdir),
  mkdtempSync: toSyncForm(calls.mkdtemp),
  openSync: toSyncForm(calls.open),
  readFileSync: toSyncForm(calls.readFile),
  readSync: toSyncForm(calls.read),
  readdirSync: toSyncForm(calls.readdir),
  readlinkSync: toSyncForm(calls.readlink),
  readvSync: toSyncForm(calls.readv),
  realpathSync: Object.assign(toSyncForm(calls.realpath), { native: toSyncForm(calls.nativeRealpath) }),
  renameSync: toSyncForm(calls.rename),
  rmSync: toSyncForm(calls.rm),
  rmdirSync: toSyncForm(calls.rmdir),
  statSync: toSyncForm(calls.stat),
  statfsSync: toSyncForm(calls.statfs),
  symlinkSync: toSyncForm(calls.symlink),
  truncateSync: toSyncForm(calls.truncate),
  unlinkSync: toSyncForm(calls.unlink),
  utimesSync: toSyncForm(calls.utimes),
  writeFileSync: toSyncForm(calls.writeFile),
  writeSync: toSyncForm(calls.write),
  writevSync: toSyncForm(calls.writev),
};
