import { dirname, isAbsolute, join, relative, resolve } from 'node:path/posix';
import { posix } from 'node:path';
import { ancestorsOf } from '../../../../reports/paths.ts';
import { osConstants } from '../../os/linux/constants.ts';
import { program } from '../../runtime/current.ts';
import type { Inode } from '../../os/disk/volume.ts';
import { withCode, expectBoolean, expectFunction, expectObject } from '../internal/argument-errors.ts';
import { accessModeOf, pathOf } from './arguments.ts';
import { calls } from './calls.ts';
import { findOrNull } from './lookup.ts';
import { changeMode, changeTimes } from './metadata-calls.ts';
import { compoundError } from './compound-error.ts';
import { markAsChange } from './disk-uses.ts';
import { callAsync } from './async-calls.ts';
import { callNow } from './system-call.ts';

const DEFAULT_OPTIONS = {
  dereference: false,
  errorOnExist: false,
  force: true,
  preserveTimestamps: false,
  recursive: false,
  verbatimSymlinks: false,
};

type Filter = (from: string, to: string) => unknown;
type Options = typeof DEFAULT_OPTIONS & {
  readonly filter?: Filter;
  readonly mode?: unknown;
  /** Only the asynchronous functions apply `errorOnExist` to folders. */
  readonly isAsync?: boolean;
};

function copyOptionsOf(given: unknown): Options {
  if (given !== undefined) expectObject('options', given);
  const options: Options = { ...DEFAULT_OPTIONS, ...given };
  for (const [name, value] of Object.entries(options))
    if (name in DEFAULT_OPTIONS) expectBoolean(`options.${name}`, value);
  accessModeOf(options.mode);
  if (options.dereference && options.verbatimSymlinks)
    throw withCode(
      new TypeError('Option "dereference" cannot be used in combination with option "verbatimSymlinks"'),
      'ERR_INCOMPATIBLE_OPTION_PAIR',
    );
  if (options.filter !== undefined) expectFunction('options.filter', options.filter);
  return options;
}

const SUMMARIES = {
  ERR_FS_CP_DIR_TO_NON_DIR: 'Cannot overwrite non-directory with directory',
  ERR_FS_CP_EEXIST: 'Target already exists',
  ERR_FS_CP_EINVAL: 'Invalid src or dest',
  ERR_FS_CP_NON_DIR_TO_DIR: 'Cannot overwrite directory with non-directory',
  ERR_FS_CP_SYMLINK_TO_SUBDIRECTORY: 'Cannot overwrite symlink in subdirectory of self',
  ERR_FS_EISDIR: 'Path is a directory',
};

function copyError(
  kind: keyof typeof SUMMARIES,
  code: 'EEXIST' | 'EINVAL' | 'EISDIR' | 'ENOTDIR',
  path: string,
  message: string,
): Error {
  const info = { code, message, path, syscall: 'cp', errno: osConstants.errno[code] } as const;
  return compoundError(kind, SUMMARIES[kind], info);
}

/** Returns whether `path` is `folder` itself or lies below it. */
function isWithin(folder: string, path: string): boolean {
  const relativePath = relative(folder, path);
  return relativePath !== '..' && !relativePath.startsWith('../');
}

/**
 * Throws Node's `fs.cp` error if `source` cannot be copied over `existing`, the inode at the destination: for
 * example if they are the same, or only one of them is a directory.
 */
function expectCopyable(from: string, source: Inode, to: string, existing: Inode | null): void {
  if (existing === source)
    throw copyError('ERR_FS_CP_EINVAL', 'EINVAL', to, 'src and dest cannot be the same');
  const isFolder = source.kind === 'folder';
  if (existing !== null && isFolder !== (existing.kind === 'folder'))
    throw isFolder
      ? copyError(
          'ERR_FS_CP_DIR_TO_NON_DIR',
          'EISDIR',
          to,
          `cannot overwrite non-directory ${to} with directory ${from}`,
        )
      : copyError(
          'ERR_FS_CP_NON_DIR_TO_DIR',
          'ENOTDIR',
          to,
          `cannot overwrite directory ${to} with non-directory ${from}`,
        );
  const parents = isFolder ? ancestorsOf(dirname(program().files.absolutePath(to)), posix) : [];
  if (parents.some((folder) => findOrNull('stat', folder, 'target') === source))
    throw copyError('ERR_FS_CP_EINVAL', 'EINVAL', to, `cannot copy ${from} to a subdirectory of self ${to}`);
}

/**
 * Copies a file or a directory tree for `fs.cp`. Before each entry, the generator yields its source and
 * destination paths, and skips it unless it is resumed with true. The caller can thus apply a synchronous or
 * asynchronous filter.
 */
function* copyEntries(
  from: string,
  to: string,
  options: Options,
): Generator<[string, string], void, boolean> {
  if (!(yield [from, to])) return;
  const { files } = program();
  const [call, last] = options.dereference ? (['stat', 'target'] as const) : (['lstat', 'link'] as const);
  const source = files.find(call, from, last);
  const existing = findOrNull(call, to, last);
  expectCopyable(from, source, to, existing);
  calls.mkdir(dirname(to), { recursive: true })();
  if (source.kind === 'link') copyLink(from, to, existing, options);
  else if (source.kind === 'file') copyFile(from, source, to, existing, options);
  else {
    if (!options.recursive)
      throw copyError('ERR_FS_EISDIR', 'EISDIR', from, `${from} is a directory (not copied)`);
    if (existing === null) files.makeFolder(to, 0o777);
    else if (options.isAsync && options.errorOnExist && !options.force)
      throw copyError('ERR_FS_CP_EEXIST', 'EEXIST', to, `${to} already exists`);
    for (const [name] of files.entriesOf(from)) yield* copyEntries(join(from, name), join(to, name), options);
    if (existing === null) changeMode(to, files.find('chmod', to), source.mode);
  }
}

function copyFile(from: string, source: Inode, to: string, existing: Inode | null, options: Options): void {
  if (existing !== null && !options.force) {
    if (options.errorOnExist) throw copyError('ERR_FS_CP_EEXIST', 'EEXIST', to, `${to} already exists`);
    return;
  }
  const { files } = program();
  if (existing !== null) files.unlink(to);
  calls.copyFile(from, to, options.mode)();
  const { accessed, modified } = source;
  if (options.preserveTimestamps)
    changeTimes(to, files.find('utime', to), { accessed: accessed / 1000, modified: modified / 1000 });
}

function copyLink(from: string, to: string, existing: Inode | null, { verbatimSymlinks }: Options): void {
  const { files } = program();
  const targetOf = (link: string, isVerbatim = false): string => {
    const target = calls.readlink(link)();
    return isVerbatim || isAbsolute(target) ? target : resolve(dirname(files.absolutePath(link)), target);
  };
  const target = targetOf(from, verbatimSymlinks);
  if (existing?.kind === 'link') {
    const old = targetOf(to);
    if (findOrNull('stat', from, 'target')?.kind === 'folder' && isWithin(target, old))
      throw copyError(
        'ERR_FS_CP_EINVAL',
        'EINVAL',
        to,
        `cannot copy ${target} to a subdirectory of self ${old}`,
      );
    if (files.find('stat', to).kind === 'folder' && isWithin(old, target))
      throw copyError(
        'ERR_FS_CP_SYMLINK_TO_SUBDIRECTORY',
        'EINVAL',
        to,
        `cannot overwrite ${old} with ${target}`,
      );
    files.unlink(to);
  }
  files.makeLink(target, to);
}

type Given = [source: unknown, target: unknown, options?: unknown];

/** Validates the arguments of `fs.cp`. @throws if they are invalid */
export function expectCopy(...given: Given): void {
  prepareCopy(given);
}

function prepareCopy(
  [source, target, given]: Given,
  isAsync = false,
): readonly [ReturnType<typeof copyEntries>, Filter] {
  const options = { ...copyOptionsOf(given), isAsync };
  const [from, to] = [pathOf(source, 'src'), pathOf(target, 'dest')];
  return [copyEntries(from, to, options), options.filter ?? ((): boolean => true)];
}

/** Implements `fs.cpSync`. */
export function copySync(...given: Given): void {
  const [copy, filter] = prepareCopy(given);
  for (let step = copy.next(); step.done !== true;) {
    const isWanted = filter(...step.value);
    if (isWanted instanceof Promise)
      throw withCode(
        new TypeError(
          'Expected boolean to be returned from the "filter" function but got an instance of Promise.',
        ),
        'ERR_INVALID_RETURN_VALUE',
      );
    step = callNow(markAsChange(given[1], () => copy.next(Boolean(isWanted))));
  }
}

/** Implements `fs.promises.cp`. Other operations may interleave between the copied entries. */
export async function copy(...given: Given): Promise<void> {
  const [steps, filter] = prepareCopy(given, true);
  for (let step = steps.next(); step.done !== true;) {
    const isWanted = Boolean(await filter(...step.value));
    step = await callAsync(markAsChange(given[1], () => steps.next(isWanted)));
  }
}
