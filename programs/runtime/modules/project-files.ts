import { existsSync, readFileSync, readdirSync, realpathSync, statSync } from 'node:fs';
import { createRequire } from 'node:module';
import { basename, dirname, join, posix, relative, sep } from 'node:path';

/** What a machine finds at a path: the content of a file, or a folder. */
export type ProjectFile = Buffer | 'folder';

/** Not listed: they are large, and no part of the program. What is in them can still be read. */
const UNLISTED: ReadonlySet<string> = new Set(['node_modules', '.git']);

/**
 * The files of the project that a program belongs to: its machine has them, too. The program's own folder is `/` there, and so is that
 * of the project, in which it was started. Nothing outside of the project can be read, and nothing is ever written.
 */
export class ProjectFiles {
  /** Where the program lies, and the nearest folder above it that has a `package.json`. */
  private readonly folders: readonly string[];
  /** What has been asked for, by path: all runs find the same. */
  private readonly known = new Map<string, ProjectFile | null>();
  private readonly packages = new Map<string, string>();
  /** What the program writes itself: a real run has left it there, and no simulated one begins with it. */
  private readonly written = new Set<string>();

  /** The modules of the program, by their places: some come from other projects. */
  modules: () => ReadonlyMap<string, string> = () => new Map();
  private ownModules: ReadonlyMap<string, string> | null = null;

  constructor(file: string) {
    const own = dirname(file);
    let root = own;
    while (!existsSync(join(root, 'package.json')) && dirname(root) !== root) root = dirname(root);
    const isProject = existsSync(join(root, 'package.json'));
    this.folders = !isProject || root === own ? [own] : [own, root];
  }

  /** Where a file lies on the machine. One of another folder is taken for a neighbour of the program. */
  placeOf(file: string): string {
    const [own = '', root = own] = this.folders;
    const [, inPackage] = /^.*?[/\\](node_modules[/\\].*)$/.exec(file) ?? [];
    if (inPackage !== undefined) return posix.join('/', inPackage.replaceAll(sep, '/'));
    const isInside = !relative(root, file).startsWith('..');
    return posix.resolve('/', isInside ? relative(own, file).replaceAll(sep, '/') : basename(file));
  }

  /** The real file or folder that the machine has at a path; null if there is none. */
  fileAt(path: string): string | null {
    for (const folder of this.folders) {
      const file = join(folder, path);
      if (!existsSync(file)) continue;
      // A link may lead out of the project.
      const root = realpathSync(this.folders.at(-1) ?? folder);
      const real = realpathSync(file);
      if (real === root || real.startsWith(root + sep)) return file;
    }
    return this.moduleAt(path);
  }

  /** The file of a module of the program at a path; null if there is none. */
  moduleAt(path: string): string | null {
    this.ownModules ??= this.modules();
    return this.ownModules.get(path) ?? null;
  }

  at(path: string): ProjectFile | null {
    if (this.written.has(path) || path.startsWith('/tmp/')) return null;
    const before = this.known.get(path);
    if (before !== undefined) return before;
    const file = this.fileAt(path);
    const stats = file === null ? null : statSync(file);
    const found =
      stats?.isDirectory() === true ? 'folder' : stats?.isFile() === true ? readFileSync(file ?? '') : null;
    this.known.set(path, found);
    return found;
  }

  /** The names in a folder. */
  namesIn(path: string): readonly string[] {
    const names = this.folders.flatMap((folder) => {
      const found = join(folder, path);
      return statSync(found, { throwIfNoEntry: false })?.isDirectory() === true ? readdirSync(found) : [];
    });
    return [...new Set(names)].filter((name) => !UNLISTED.has(name)).sort();
  }

  /**
   * Finds a module as Node does, for a package and what is in it: by the rules of its `package.json`. Returns its place on the machine;
   * null if there is none.
   *
   * @param from the place of the module that asks
   * @param name or a place in `/node_modules`
   */
  packageAt(from: string, name: string): string | null {
    const asking = this.packageFile(from) ?? this.fileAt(from) ?? join(this.folders[0] ?? '', 'index.js');
    try {
      const require = createRequire(asking);
      const file = require.resolve(name.startsWith('/') ? installedAt(name, require) : name);
      const place = this.placeOf(file);
      this.packages.set(place, file);
      return place;
    } catch (error) {
      const { code, message } = error as NodeJS.ErrnoException;
      if (code === 'MODULE_NOT_FOUND') return null;
      const [root = ''] = this.folders.slice(-1);
      throw Object.assign(new Error(message.replaceAll(root, '')), { code });
    }
  }

  /** The real file of a package that was found; null if the place is none of one. */
  packageFile(place: string): string | null {
    return this.packages.get(place) ?? null;
  }

  /** From now on, these are missing. */
  leaveOut(paths: Iterable<string>): void {
    for (const path of paths) this.written.add(path);
  }
}

/** The real path of a place in `/node_modules`: the packages of a project may be installed in any folder above it. */
function installedAt(place: string, require: NodeJS.Require): string {
  const folders = require.resolve.paths('package') ?? [];
  const paths = folders.map((folder) => join(dirname(folder), place));
  return paths.find((path) => existsSync(dirname(path))) ?? place;
}
