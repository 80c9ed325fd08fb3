import { constants } from 'node:fs';
import { coded } from '../internal/argument-errors.ts';
import { optionsOf, pathOf } from './arguments.ts';
import { calls } from './calls.ts';
import { copy } from './copy.ts';
import { FileHandle } from './file-handle.ts';
import { openFolder } from './dir.ts';
import { later, promised } from './async-calls.ts';
import { watched } from './watch.ts';
import { appending, readWhole, writeWhole } from './whole-files.ts';

async function open(path: unknown, flags?: unknown, mode?: unknown): Promise<FileHandle> {
  return new FileHandle(await later(calls.open(path, flags, mode)));
}

async function readFile(file: unknown, given?: unknown): Promise<string | Buffer> {
  return file instanceof FileHandle ? file.readFile(given) : readWhole(pathAfter(given, file), given);
}

async function writeFile(file: unknown, data: unknown, given?: unknown): Promise<void> {
  return file instanceof FileHandle
    ? file.writeFile(data, given)
    : writeWhole(pathAfter(given, file), data, given);
}

/** Validates the options before the path. A file descriptor is not accepted as a path here. */
function pathAfter(options: unknown, path: unknown): unknown {
  optionsOf(options);
  return typeof path === 'number' ? pathOf(path) : path;
}

/** `fs/promises`. */
export const promises = {
  access: promised(calls.access),
  appendFile: async (file: unknown, data: unknown, options?: unknown): Promise<void> =>
    writeFile(file, data, appending(options)),
  chmod: promised(calls.chmod),
  chown: promised(calls.chown),
  constants,
  copyFile: promised(calls.copyFile),
  cp: copy,
  // Not implemented on Linux.
  lchmod: (): Promise<never> =>
    Promise.reject(coded(new Error('The lchmod() method is not implemented'), 'ERR_METHOD_NOT_IMPLEMENTED')),
  lchown: promised(calls.lchown),
  link: promised(calls.link),
  lstat: promised(calls.lstat),
  lutimes: promised(calls.lutimes),
  mkdir: promised(calls.mkdir),
  mkdtemp: promised(calls.mkdtemp),
  open,
  opendir: promised(openFolder),
  readFile,
  readdir: promised(calls.readdir),
  readlink: promised(calls.readlink),
  realpath: promised(calls.nativeRealpath),
  rename: promised(calls.rename),
  rm: promised(calls.rm),
  rmdir: promised(calls.rmdir),
  stat: promised(calls.stat),
  statfs: promised(calls.statfs),
  symlink: promised(calls.symlink),
  truncate: promised((path: unknown, size?: unknown) => calls.truncate(pathAfter(undefined, path), size)),
  unlink: promised(calls.unlink),
  utimes: promised(calls.utimes),
  watch: watched,
  writeFile,
};
