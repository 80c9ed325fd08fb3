import { constants } from 'node:os';
import { dirname, isAbsolute, join, relative, resolve } from 'node:path/posix';
import { program } from '../../runtime/current.ts';
import type { Node } from '../../os/disk/volume.ts';
import { coded, expectBoolean, expectFunction, expectObject } from '../internal/argument-errors.ts';
import { accessOf, pathOf } from './arguments.ts';
import { calls, changeMode, changeTimes, foundAt } from './calls.ts';
import { compoundError } from './compound-error.ts';
import { changing } from './disk-uses.ts';
import { later } from './async-calls.ts';
import { callNow } from './system-call.ts';

const USUAL = {
  dereference: false,
  errorOnExist: false,
  force: true,
  preserveTimestamps: false,
  recursive: false,
  verbatimSymlinks: false,
};

type Filter = (from: string, to: string) => unknown;
type Options = typeof USUAL & { readonly filter?: Filter; readonly mode?: unknown };

function copyOptionsOf(given: unknown): Options {
  if (given !== undefined) expectObject('options', given);
  const options: Options = { ...USUAL, ...given };
  for (const [name, value] of Object.entries(options))
    if (name in USUAL) expectBoolean(`options.${name}`, value);
  accessOf(options.mode);
  if (options.dereference && options.verbatimSymlinks)
    throw coded(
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

function failure(
  kind: keyof typeof SUMMARIES,
  code: 'EEXIST' | 'EINVAL' | 'EISDIR' | 'ENOTDIR',
  path: string,
  message: string,
): Error {
  const info = { code, message, path, syscall: 'cp', errno: constants.errno[code] } as const;
  return compoundError(kind, SUMMARIES[kind], info);
}

/** Whether a path is the same as another, or below it. */
function isIn(folder: string, path: string): boolean {
  const way = relative(folder, path);
  return way !== '..' && !way.startsWith('../');
}

/** Validates the source against the existing destination. */
function expectPossible(from: string, source: Node, to: string, there: Node | null): void {
  if (there === source) throw failure('ERR_FS_CP_EINVAL', 'EINVAL', to, 'src and dest cannot be the same');
  const isFolder = source.kind === 'folder';
  if (there !== null && isFolder !== (there.kind === 'folder'))
    throw isFolder
      ? failure(
          'ERR_FS_CP_DIR_TO_NON_DIR',
          'EISDIR',
          to,
          `cannot overwrite non-directory ${to} with directory ${from}`,
        )
      : failure(
          'ERR_FS_CP_NON_DIR_TO_DIR',
          'ENOTDIR',
          to,
          `cannot overwrite directory ${to} with non-directory ${from}`,
        );
  const { files } = program();
  if (isFolder && isIn(files.resolved(from), files.resolved(to)))
    throw failure('ERR_FS_CP_EINVAL', 'EINVAL', to, `cannot copy ${from} to a subdirectory of self ${to}`);
}

/** Copies entry by entry, yielding each pair of paths to the filter first. */
function* copying(from: string, to: string, options: Options): Generator<[string, string], void, boolean> {
  if (!(yield [from, to])) return;
  const { files } = program();
  const [call, last] = options.dereference ? (['stat', 'target'] as const) : (['lstat', 'link'] as const);
  const source = files.find(call, from, last);
  const there = foundAt(call, to, last);
  expectPossible(from, source, to, there);
  calls.mkdir(dirname(to), { recursive: true })();
  if (source.kind === 'link') copyLink(from, to, there, options);
  else if (source.kind === 'file') copyFile(from, source, to, there, options);
  else {
    if (!options.recursive)
      throw failure('ERR_FS_EISDIR', 'EISDIR', from, `${from} is a directory (not copied)`);
    if (there === null) files.makeFolder(to, 0o777);
    for (const [name] of files.entriesOf(from)) yield* copying(join(from, name), join(to, name), options);
    if (there === null) changeMode(to, files.find('chmod', to), source.mode);
  }
}

function copyFile(from: string, source: Node, to: string, there: Node | null, options: Options): void {
  if (there !== null && !options.force) {
    if (options.errorOnExist) throw failure('ERR_FS_CP_EEXIST', 'EEXIST', to, `${to} already exists`);
    return;
  }
  const { files } = program();
  if (there !== null) files.unlink(to);
  calls.copyFile(from, to, options.mode)();
  const { accessed, modified } = source;
  if (options.preserveTimestamps)
    changeTimes(to, files.find('utime', to), { accessed: accessed / 1000, modified: modified / 1000 });
}

function copyLink(from: string, to: string, there: Node | null, { verbatimSymlinks }: Options): void {
  const { files } = program();
  const targetOf = (link: string, isVerbatim = false): string => {
    const target = calls.readlink(link)();
    return isVerbatim || isAbsolute(target) ? target : resolve(dirname(files.resolved(link)), target);
  };
  const target = targetOf(from, verbatimSymlinks);
  if (there?.kind === 'link') {
    const old = targetOf(to);
    if (isIn(target, old))
      throw failure(
        'ERR_FS_CP_EINVAL',
        'EINVAL',
        to,
        `cannot copy ${target} to a subdirectory of self ${old}`,
      );
    if (files.find('stat', to).kind === 'folder' && isIn(old, target))
      throw failure(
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

/** @throws if these arguments are invalid */
export function expectCopy(...given: Given): void {
  begun(...given);
}

function begun(...[source, target, given]: Given): readonly [ReturnType<typeof copying>, Filter] {
  const options = copyOptionsOf(given);
  const [from, to] = [pathOf(source, 'src'), pathOf(target, 'dest')];
  return [copying(from, to, options), options.filter ?? ((): boolean => true)];
}

/** `fs.cpSync`. */
export function copySync(...given: Given): void {
  const [copy, filter] = begun(...given);
  for (let step = copy.next(); step.done !== true;) {
    const isWanted = filter(...step.value);
    if (isWanted instanceof Promise)
      throw coded(
        new TypeError(
          'Expected boolean to be returned from the "filter" function but got an instance of Promise.',
        ),
        'ERR_INVALID_RETURN_VALUE',
      );
    step = callNow(changing(given[1], () => copy.next(Boolean(isWanted))));
  }
}

/** `fs.promises.cp`: other operations may interleave between entries. */
export async function copy(...given: Given): Promise<void> {
  const [steps, filter] = begun(...given);
  for (let step = steps.next(); step.done !== true;) {
    const isWanted = Boolean(await filter(...step.value));
    step = await later(changing(given[1], () => steps.next(isWanted)));
  }
}
