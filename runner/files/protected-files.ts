import { realpathSync, statSync } from 'node:fs';
import { parse, resolve, sep } from 'node:path';
import { joinPath } from '../../reports/paths.ts';

/** A set of input files that no output may replace, under any path that leads to them. */
export class ProtectedFiles {
  private readonly paths: readonly string[];
  private readonly identities: ReadonlySet<string>;

  /** Protects those of `files` that exist. Relative paths start from `directory`. */
  constructor(files: readonly string[], directory: string) {
    const present = files.map((file) => resolve(directory, file)).filter(isFile);
    this.paths = present.map((file) => realpathSync(file));
    this.identities = new Set(present.flatMap((file) => identityOf(file) ?? []));
  }

  /**
   * Whether a path leads to a protected file, including through another spelling, a symbolic link or a hard
   * link.
   */
  has(path: string): boolean {
    const identity = identityOf(path);
    return identity !== null && this.identities.has(identity);
  }

  /** Whether a path leads to a protected file, or to a directory that contains one. */
  isWithin(path: string): boolean {
    if (this.has(path)) return true;
    if (identityOf(path) === null) return false;
    const directory = realpathSync(path) + sep;
    return this.paths.some((file) => file.startsWith(directory));
  }

  /**
   * Returns the path itself, or if it is protected, the next numbered path that is not, such as
   * `scenario-2.yaml`.
   */
  unprotectedPath(path: string): string {
    const { dir, name, ext } = parse(path);
    let free = path;
    for (let next = 2; this.has(free); next += 1) free = joinPath(dir, `${name}-${next}${ext}`);
    return free;
  }
}

/** The identity of a file (device and inode); null if there is none. */
function identityOf(path: string): string | null {
  try {
    const { dev, ino } = statSync(path, { bigint: true });
    return `${dev}:${ino}`;
  } catch {
    return null;
  }
}

/** Whether a path is a regular file. A pipe needs no protection, because it cannot be replaced. */
function isFile(path: string): boolean {
  return identityOf(path) !== null && statSync(path).isFile();
}
