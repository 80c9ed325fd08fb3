import { constants } from 'node:fs';
import { dirname, join } from 'node:path';
import type { FileLayer } from './file-layer.ts';

/** Returns where an operation with these arguments is to act, given one of its paths. */
export type Diversion = (layer: FileLayer, path: string, args: readonly unknown[]) => string;

/** How a function of Node's binding for files is diverted. */
export interface FileOperation {
  /** The diversion of each argument that is a path. */
  readonly paths?: readonly (Diversion | null)[];
  /** Whether it changes the file whose descriptor is its first argument. */
  readonly changesDescriptor?: true;
  /** What it returns, if that needs to be known. A new entry has a random name, and a file comes with its descriptor. */
  readonly result?: 'descriptor' | 'path' | 'new directory' | 'new file';
}

const { O_APPEND, O_CREAT, O_RDWR, O_TRUNC, O_WRONLY } = constants;
/** Installed packages do not change, and loading them would otherwise take most of the layer's time. */
const PACKAGE_FILE = /\/node_modules\/[^.](?!.*\/\.)/;

const read =
  (follows: boolean): Diversion =>
  (layer, path) => {
    if (PACKAGE_FILE.test(path) || layer.isEmpty) return path;
    const resolved = layer.resolve(path, follows);
    // The links in these folders lead to pipes and sockets, which have no path.
    return /^\/(?:proc|dev)\/(?!shm\/)/.test(resolved) ? path : layer.locate(resolved);
  };

/** Diverts the reading of a directory. */
export const list: Diversion = (layer, path) =>
  layer.isEmpty ? path : layer.listing(layer.resolve(path, true));

const readTree: Diversion = (layer, path) => (layer.isEmpty ? path : layer.tree(layer.resolve(path, true)));

const change =
  (follows: boolean): Diversion =>
  (layer, path) =>
    layer.own(layer.resolve(path, follows), 'kept');

const isDirectory = (layer: FileLayer, path: string): boolean => layer.entry(path)?.isDirectory() === true;

/** An operation that is meant for a file fails on an empty directory as it does on any. */
const changeFile = (layer: FileLayer, path: string, content: Parameters<FileLayer['own']>[1]): string =>
  isDirectory(layer, path) ? layer.scratch() : layer.own(path, content);

/** The attributes of a directory are not worth a copy of all that is in it. */
const changeAttributes =
  (follows: boolean): Diversion =>
  (layer, path) =>
    changeFile(layer, layer.resolve(path, follows), 'kept');

/** Diverts an operation that writes a whole file. */
export const write: Diversion = (layer, path) => changeFile(layer, layer.resolve(path, true), 'kept');

/** Whether these flags open a file in a way that can change it. */
const opensToChange = (flags: unknown): boolean =>
  (Number(flags) & (O_WRONLY | O_RDWR | O_CREAT | O_TRUNC)) !== 0;

const open =
  (flagsAt: number): Diversion =>
  (layer, path, args) => {
    const flags = Number(args[flagsAt]);
    if (!opensToChange(flags)) return read(true)(layer, path, args);
    const isAppended = (flags & O_APPEND) !== 0 && (flags & O_RDWR) === 0;
    const content = (flags & O_TRUNC) !== 0 ? 'replaced' : isAppended ? 'appended' : 'kept';
    return changeFile(layer, layer.resolve(path, true), content);
  };

/** Diverts a function of `node:fs` that opens a file with the flag in its options, or else with this one. */
export const openWithOptions =
  (usual: string): Diversion =>
  (layer, path, args) => {
    const options = args.slice(usual === 'r' ? 1 : 2).find((arg) => typeof arg === 'object');
    const flag = (options as { readonly flag?: string | number } | null | undefined)?.flag ?? usual;
    if (typeof flag === 'number') return open(0)(layer, path, [flag]);
    const meanings = { w: O_WRONLY | O_TRUNC, a: O_WRONLY | O_APPEND, '+': O_RDWR };
    const flags = Object.entries(meanings).reduce(
      (all, [sign, bits]) => all | (flag.includes(sign) ? bits : 0),
      0,
    );
    return open(0)(layer, path, [flags]);
  };

const unlink: Diversion = (layer, path) => changeFile(layer, layer.resolve(path, false), 'replaced');

const removeTree: Diversion = (layer, path) => layer.own(layer.resolve(path, false), 'replaced');

const removeDirectory: Diversion = (layer, path) => {
  const resolved = layer.resolve(path, false);
  if (!isDirectory(layer, resolved) || layer.namesIn(resolved).length === 0)
    return layer.own(resolved, 'kept');
  // The parent of a new directory is not empty either.
  return dirname(layer.scratch());
};

const makeDirectory: Diversion = (layer, path) => {
  const target = layer.resolve(path, true);
  return changeFile(layer, layer.entry(target) === undefined ? layer.resolve(path, false) : target, 'kept');
};

/** A prefix may end with a separator, so it is resolved with a name after it. */
const makeTemporary: Diversion = (layer, prefix) =>
  layer.beside(layer.resolve(`${prefix}X`, false)).slice(0, -1);

/** Node copies a tree natively, and would follow a link that it finds at the destination. */
const copyInto: Diversion = (layer, path) => {
  const root = layer.resolve(path, true);
  const location = layer.own(root, 'kept');
  const refuseLinks = (each: string): void => {
    if (layer.entry(each)?.isSymbolicLink() === true) throw new RangeError('it has symbolic links');
    if (isDirectory(layer, each)) for (const name of layer.namesIn(each)) refuseLinks(join(each, name));
  };
  refuseLinks(root);
  return location;
};

const HARMLESS: FileOperation = {};
const CHANGES_DESCRIPTOR: FileOperation = { changesDescriptor: true };

/**
 * The functions and the jobs of the binding through which `node:fs` and `node:fs/promises` reach the operating system, in all
 * supported versions of Node. One that is missing here is blocked during experiments.
 */
export const FILE_OPERATIONS: Readonly<Record<string, FileOperation>> = {
  CpDirJob: { paths: [readTree, copyInto] },
  ReadFileJob: { paths: [open(1)] },
  WriteFileJob: { paths: [open(1)] },
  access: { paths: [read(true)] },
  chmod: { paths: [changeAttributes(true)] },
  chown: { paths: [changeAttributes(true)] },
  close: HARMLESS,
  copyFile: { paths: [read(true), write] },
  // It creates the parent of the destination.
  cpSyncCheckPaths: { paths: [read(false), change(false)] },
  cpSyncCopyDir: { paths: [readTree, copyInto] },
  cpSyncOverrideFile: { paths: [read(true), unlink] },
  existsSync: { paths: [read(true)] },
  fchmod: CHANGES_DESCRIPTOR,
  fchown: CHANGES_DESCRIPTOR,
  fdatasync: HARMLESS,
  fstat: HARMLESS,
  fsync: HARMLESS,
  ftruncate: CHANGES_DESCRIPTOR,
  futimes: CHANGES_DESCRIPTOR,
  getFormatOfExtensionlessFile: HARMLESS,
  internalModuleReadJSON: { paths: [read(true)] },
  // Some versions pass the binding before the path.
  internalModuleStat: { paths: [read(true), read(true)] },
  lchown: { paths: [changeAttributes(false)] },
  legacyMainResolve: HARMLESS,
  link: { paths: [change(false), change(false)] },
  lstat: { paths: [read(false)] },
  lutimes: { paths: [changeAttributes(false)] },
  mkdir: { paths: [makeDirectory], result: 'path' },
  mkdtemp: { paths: [makeTemporary], result: 'new directory' },
  mkstemp: { paths: [makeTemporary], result: 'new file' },
  open: { paths: [open(1)], result: 'descriptor' },
  openFileHandle: { paths: [open(1)], result: 'descriptor' },
  read: HARMLESS,
  readBuffers: HARMLESS,
  readFileUtf8: { paths: [open(1)] },
  readdir: { paths: [list] },
  readdirRecursive: { paths: [readTree] },
  readlink: { paths: [read(false)] },
  realpath: { paths: [read(true)], result: 'path' },
  rename: { paths: [change(false), change(false)] },
  rmSync: { paths: [removeTree] },
  rmdir: { paths: [removeDirectory] },
  stat: { paths: [read(true)] },
  statfs: HARMLESS,
  symlink: { paths: [null, change(false)] },
  unlink: { paths: [unlink] },
  utimes: { paths: [changeAttributes(true)] },
  writeBuffer: CHANGES_DESCRIPTOR,
  writeBuffers: CHANGES_DESCRIPTOR,
  writeFileUtf8: { paths: [open(2)], changesDescriptor: true },
  writeString: CHANGES_DESCRIPTOR,
};
