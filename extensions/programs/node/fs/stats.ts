import { fsConstants } from '../../os/linux/constants.ts';
import type { Inode } from '../../os/disk/volume.ts';

const BLOCK = 512;
const BLOCK_SIZE = 4096;
const OWNER = 1000;
const { S_IFDIR, S_IFLNK, S_IFMT, S_IFREG, S_IFSOCK } = fsConstants;

const FILE_TYPE_BITS: Readonly<Record<Inode['kind'], number>> = {
  file: S_IFREG,
  folder: S_IFDIR,
  link: S_IFLNK,
};

/** The base class that gives `Stats` and `Dirent` their file type predicates, such as `isFile()`. */
abstract class FileTypePredicates {
  protected abstract kindBits(): number;

  isFile(): boolean {
    return this.kindBits() === S_IFREG;
  }

  isDirectory(): boolean {
    return this.kindBits() === S_IFDIR;
  }

  isSymbolicLink(): boolean {
    return this.kindBits() === S_IFLNK;
  }

  isSocket(): boolean {
    return this.kindBits() === S_IFSOCK;
  }

  isBlockDevice(): boolean {
    return false;
  }

  isCharacterDevice(): boolean {
    return false;
  }

  isFIFO(): boolean {
    return false;
  }
}

const NUMERIC_FIELDS = [
  'dev',
  'mode',
  'nlink',
  'uid',
  'gid',
  'rdev',
  'blksize',
  'ino',
  'size',
  'blocks',
  'atimeMs',
  'mtimeMs',
  'ctimeMs',
  'birthtimeMs',
] as const;
const TIMES = ['atime', 'mtime', 'ctime', 'birthtime'] as const;

/** Simulates `fs.Stats`. The constructor takes the numeric fields in the same order as Node's. */
export class Stats extends FileTypePredicates {
  declare readonly dev: number;
  declare readonly mode: number;
  declare readonly nlink: number;
  declare readonly uid: number;
  declare readonly gid: number;
  declare readonly rdev: number;
  declare readonly blksize: number;
  declare readonly ino: number;
  declare readonly size: number;
  declare readonly blocks: number;
  declare readonly atimeMs: number;
  declare readonly mtimeMs: number;
  declare readonly ctimeMs: number;
  declare readonly birthtimeMs: number;
  declare readonly atime: Date;
  declare readonly mtime: Date;
  declare readonly ctime: Date;
  declare readonly birthtime: Date;

  constructor(...numbers: readonly number[]) {
    super();
    for (const [at, name] of NUMERIC_FIELDS.entries()) Reflect.set(this, name, numbers[at]);
    for (const name of TIMES) Reflect.set(this, name, new Date(this[`${name}Ms`]));
  }

  protected kindBits(): number {
    return this.mode & S_IFMT;
  }
}

/** `fs.BigIntStats`, which also has times in nanoseconds. */
export class BigIntStats extends FileTypePredicates {
  constructor(stats: Stats) {
    super();
    for (const name of NUMERIC_FIELDS) Reflect.set(this, name, BigInt(Math.floor(stats[name])));
    for (const name of TIMES)
      Reflect.set(this, `${name}Ns`, BigInt(Math.round(stats[`${name}Ms`] * 1000)) * 1000n);
    for (const name of TIMES) Reflect.set(this, name, stats[name]);
  }

  protected kindBits(): number {
    return Number(Reflect.get(this, 'mode')) & S_IFMT;
  }
}

for (const { prototype } of [Stats, BigIntStats])
  for (const name of TIMES)
    Object.defineProperty(prototype, `${name}Instant`, {
      configurable: true,
      get(this: Stats): unknown {
        const { Instant } = Reflect.get(globalThis, 'Temporal') as {
          Instant: new (nanoseconds: bigint) => object;
        };
        const exact = Reflect.get(this, `${name}Ns`) as bigint | undefined;
        return new Instant(exact ?? BigInt(Math.round(this[`${name}Ms`] * 1000)) * 1000n);
      },
    });

/** The result of `stat`, with or without `bigint`. */
export type AnyStats = Stats | BigIntStats;

function modeOf({ kind, mode }: Pick<Inode, 'kind' | 'mode'>): number {
  // A socket's mode already has its file type bits.
  return (mode & S_IFMT) === 0 ? mode | FILE_TYPE_BITS[kind] : mode;
}

/** Builds the `stat` result for an inode that has `linkCount` hard links. */
export function statsOf(node: Inode, linkCount: number, isBigInt = false): AnyStats {
  const size = node.kind === 'file' ? node.size : node.kind === 'link' ? node.target.length : BLOCK_SIZE;
  const times = [node.accessed, node.modified, node.changed, node.created];
  const blocks = Math.ceil(size / BLOCK);
  const stats = new Stats(
    1,
    modeOf(node),
    linkCount,
    OWNER,
    OWNER,
    0,
    BLOCK_SIZE,
    node.id,
    size,
    blocks,
    ...times,
  );
  return isBigInt ? new BigIntStats(stats) : stats;
}

class StatFs {
  constructor(values: object) {
    Object.assign(this, values);
  }
}

/** The `statfs` values of every disk, modelled on ext4. */
export const FILE_SYSTEM = {
  type: 61267,
  bsize: BLOCK_SIZE,
  frsize: BLOCK_SIZE,
  blocks: 2 ** 22,
  bfree: 2 ** 21,
  bavail: 2 ** 21,
  files: 2 ** 20,
  ffree: 2 ** 19,
};

/** The result of `statfs`. */
export function fileSystemStats(isBigInt: boolean): object {
  const entries = Object.entries(FILE_SYSTEM);
  return new StatFs(
    isBigInt ? Object.fromEntries(entries.map(([name, value]) => [name, BigInt(value)])) : FILE_SYSTEM,
  );
}

/** Simulates `fs.Dirent`: a directory entry with its name and file type. */
export class Dirent extends FileTypePredicates {
  readonly name: string;
  readonly parentPath: string;
  readonly #kind: number;

  constructor(name: string, parentPath: string, node: Pick<Inode, 'kind' | 'mode'>) {
    super();
    this.name = name;
    this.parentPath = parentPath;
    this.#kind = modeOf(node) & S_IFMT;
  }

  protected kindBits(): number {
    return this.#kind;
  }
}
