import { existsSync, realpathSync } from 'node:fs';
import { dirname, join, posix, relative, sep } from 'node:path';
import { readManifest } from './resolver.ts';
import { ancestorsOf } from '../../../../reports/paths.ts';

/** The folder at which the project is mounted on the simulated machine, if the program has a `cwd`. */
const PROJECT_FOLDER = '/app';
const PACKAGES = '/node_modules';

/**
 * Matches the simulated paths of modules outside the project: `/.outside/2/lib/a.js` stands for
 * `../../lib/a.js` relative to the project.
 */
const OUTSIDE = /^\/\.outside\/(\d+)(\/.*)?$/;

/** Returns whether `path` is `folder` itself or lies below it. */
export function isWithin(path: string, folder: string, separator: string = sep): boolean {
  return path === folder || path.startsWith(folder.endsWith(separator) ? folder : folder + separator);
}

/** The nearest folder with a `package.json`, or else the folder itself. */
export function packageRootOf(folder: string): string {
  return ancestorsOf(folder).find((each) => existsSync(join(each, 'package.json'))) ?? folder;
}

/** The name of the installed package that holds a file, such as `@scope/name`, or null if none does. */
export function packageOf(file: string): string | null {
  const parts = file.split(/[/\\]/);
  const at = parts.lastIndexOf('node_modules') + 1;
  return at === 0 ? null : parts.slice(at, at + (parts[at]?.startsWith('@') === true ? 2 : 1)).join('/');
}

function isWorkspaceRoot(folder: string): boolean {
  return (
    existsSync(join(folder, 'pnpm-workspace.yaml')) ||
    'workspaces' in readManifest(join(folder, 'package.json'))
  );
}

const toPosix = (path: string): string => path.replaceAll(sep, '/');

/**
 * Maps between real paths and paths on the simulated machine. Each real file has exactly one simulated path,
 * which does not depend on where the project is checked out.
 */
export class ProjectLayout {
  /** The real folder of the project. */
  readonly root: string;
  /** The real folder that corresponds to the program's working directory. */
  readonly programFolder: string;
  /** The program's working directory on the machine. */
  readonly directory: string;
  /** The real `node_modules` folders that are overlaid at `/node_modules`, nearest first. */
  readonly packageFolders: string[];
  private readonly mountPoint: string;
  /** The real folders that are overlaid at the mount point. The first that has a file wins. */
  private readonly layers: readonly [string, ...string[]];
  /** The real folders of the modules under `/.outside`, by their machine paths. */
  private readonly outside = new Map<string, string>();
  private readonly machinePaths = new Map<string, string>();

  /**
   * If `isWorkingDirectory` is false, `folder` holds the entry file, and both it and its package root are
   * mounted at `/`. If it is true, `folder` is the working directory, and its package root, or the root of
   * its workspace, is mounted at `/app`.
   */
  constructor(folder: string, isWorkingDirectory: boolean) {
    const own = realpathSync(folder);
    this.programFolder = own;
    const packageRoot = packageRootOf(own);
    this.root =
      (isWorkingDirectory ? ancestorsOf(packageRoot).find(isWorkspaceRoot) : undefined) ?? packageRoot;
    this.mountPoint = isWorkingDirectory ? PROJECT_FOLDER : '/';
    this.layers = isWorkingDirectory || own === this.root ? [this.root] : [own, this.root];
    this.directory = posix.join(this.mountPoint, toPosix(relative(this.layers[0], own)));
    this.packageFolders = ancestorsOf(this.layers[0])
      .map((each) => join(each, 'node_modules'))
      .filter((each) => existsSync(each));
  }

  /** Whether a real file belongs to the project or its workspace, and not to an installed package. */
  isOwn(file: string): boolean {
    return !file.includes('node_modules') || !relative(this.root, file).split(sep).includes('node_modules');
  }

  /** Returns the real paths that may correspond to a simulated path. The first one that exists is used. */
  candidates(path: string): readonly string[] {
    const [, levels, rest = ''] = OUTSIDE.exec(path) ?? [];
    if (levels !== undefined) {
      const real = join(this.layers[0], '../'.repeat(Math.min(Number(levels), 99)), `.${rest}`);
      return [...this.outside.values()].some((folder) => isWithin(real, folder)) ? [real] : [];
    }
    if (isWithin(path, PACKAGES, '/'))
      return this.packageFolders.map((each) => join(each, path.slice(PACKAGES.length)));
    if (!isWithin(path, this.mountPoint, '/')) return [];
    return this.layers.map((layer) => join(layer, `./${path.slice(this.mountPoint.length)}`));
  }

  /**
   * Returns the entries of a simulated folder that have no real folder behind them, and only lead to the
   * project or to outside modules.
   */
  syntheticNames(folder: string): readonly string[] {
    const prefix = folder === '/' ? '/' : `${folder}/`;
    return [this.mountPoint, ...(folder === '/' ? [] : this.outside.keys())]
      .filter((path) => path.length > prefix.length && path.startsWith(prefix))
      .map((path) => path.slice(prefix.length).split('/')[0] ?? '');
  }

  /** Returns the simulated path of a real file, whose path must not contain symbolic links. */
  machinePath(file: string): string {
    let path = this.machinePaths.get(file);
    if (path === undefined) {
      path = this.preferredPaths(file).find((each) => this.leadsTo(each, file)) ?? this.outsidePath(file);
      this.machinePaths.set(file, path);
    }
    return path;
  }

  private preferredPaths(file: string): readonly string[] {
    const inProject = this.layers
      .filter((layer) => isWithin(file, layer))
      .map((layer) => posix.join(this.mountPoint, toPosix(file.slice(layer.length))));
    const [, folder, rest = ''] = /^(.*?[/\\]node_modules)([/\\].*)$/.exec(file) ?? [];
    if (inProject.length > 0 || folder === undefined) return inProject;
    // A linked package resolves its dependencies from its real location.
    if (!this.packageFolders.includes(folder)) this.packageFolders.push(folder);
    return [PACKAGES + toPosix(rest)];
  }

  private leadsTo(path: string, file: string): boolean {
    const first = this.candidates(path).find((each) => each === file || existsSync(each));
    return first === file || (first !== undefined && realpathSync(first) === file);
  }

  /**
   * Assigns a path under `/.outside` to a real file. It also makes the file's package readable, because
   * modules read neighbouring files such as templates.
   */
  private outsidePath(file: string): string {
    const pathOf = (real: string): string => {
      const names = toPosix(relative(this.layers[0], real)).split('/');
      const rest = names.filter((name) => name !== '..');
      return posix.join('/.outside', String(names.length - rest.length), ...rest);
    };
    const folder = packageRootOf(dirname(file));
    const path = pathOf(file);
    this.outside.set(posix.dirname(path), folder);
    return path;
  }
}
