import { fsConstants } from '../../os/linux/constants.ts';
import { withCode } from '../internal/argument-errors.ts';
import { abortable } from './abortable.ts';
import { optionsOf, pathOf } from './arguments.ts';
import { calls } from './calls.ts';
import { copy } from './copy.ts';
import { FileHandle } from './file-handle.ts';
import { openFolder } from './dir.ts';
import { callAsync, toPromiseForm } from './async-calls.ts';
import { watchAsIterator } from './watch.ts';
import { appendOptions, readWhole, writeWhole } from './whole-files.ts';

async function open(path: unknown, flags?: unknown, mode?: unknown): Promise<FileHandle> {
  return new FileHandle(await callAsync(calls.open(path, flags, mode)));
}

async function readFile(file: unknown, given?: unknown): Promise<string | Buffer> {
  return file instanceof FileHandle
    ? file.readFile(given)
    : readWhole(validateOptionsAndPath(given, file), given);
}

async function writeFile(file: unknown, data: unknown, given?: unknown): Promise<void> {
  return file instanceof FileHandle
    ? file.writeFile(data, given)
    : writeWhole(validateOptionsAndPath(given, file), data, given);
}

/**
 * Validates the `options` argument of an `fs/promises` function and then its `path`, in Node's order, and
 * returns the path. A numeric file descriptor is rejected as a path.
 */
function validateOptionsAndPath(options: unknown, path: unknown): unknown {
  optionsOf(options);
  return typeof path === 'number' ? pathOf(path) : path;
}

/** The simulated functions of `node:fs/promises`. */
export const promises = {
  access: toPromiseForm(calls.access),
  appendFile: async (file: unknown, data: unknown, options?: unknown): Promise<void> =>
    writeFile(file, data, appendOptions(options)),
  chmod: toPromiseForm(calls.chmod),
  chown: toPromiseForm(calls.chown),
  constants: fsConstants,
  copyFile: toPromiseForm(calls.copyFile),
  cp: copy,
  // Not implemented on Linux.
  lchmod: (): Promise<never> =>
    Promise.reject(
      withCode(new Error('The lchmod() method is not implemented'), 'ERR_METHOD_NOT_IMPLEMENTED'),
    ),
  lchown: toPromiseForm(calls.lchown),
  link: toPromiseForm(calls.link),
  lstat: (path: unknown, options?: object): Promise<unknown> =>
    abortable(options, () => toPromiseForm(calls.lstat)(path, options)),
  lutimes: toPromiseForm(calls.lutimes),
  mkdir: toPromiseForm(calls.mkdir),
  mkdtemp: toPromiseForm(calls.mkdtemp),
  open,
  opendir: toPromiseForm(openFolder),
  readFile,
  readdir: toPromiseForm(calls.readdir),
  readlink: toPromiseForm(calls.readlink),
  realpath: toPromiseForm(calls.nativeRealpath),
  rename: toPromiseForm(calls.rename),
  rm: toPromiseForm(calls.rm),
  rmdir: toPromiseForm(calls.rmdir),
  stat: (path: unknown, options?: object): Promise<unknown> =>
    abortable(options, () => toPromiseForm(calls.stat)(path, options)),
  statfs: toPromiseForm(calls.statfs),
  symlink: toPromiseForm(calls.symlink),
  truncate: toPromiseForm((path: unknown, size?: unknown) =>
    calls.truncate(validateOptionsAndPath(undefined, path), size),
  ),
  unlink: toPromiseForm(calls.unlink),
  utimes: toPromiseForm(calls.utimes),
  watch: watchAsIterator,
  writeFile,
};
