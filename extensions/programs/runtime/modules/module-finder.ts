import { posix } from 'node:path';
import { machinePathOf, machineUrlOf } from '../../os/linux/file-urls.ts';
import { withCode } from '../../node/internal/argument-errors.ts';
import { isProvided } from '../../node/modules.ts';
import type { DiskModules } from './disk-modules.ts';
import type { ModuleLocation } from './es-modules.ts';
import { packageFolders } from './module-class.ts';
import type { Module } from './module-class.ts';
import type { ProjectModules } from './project-modules.ts';
import type { Condition } from './resolver.ts';
import { unsupported } from '../../node/unsupported/unsupported.ts';

/** The extensions that `import` accepts. A file without one is JavaScript. */
const IMPORTABLE = /^(?:\.(?:[cm]?[jt]s|[jt]sx|json|node|wasm))?$/;

const isPath = (specifier: string): boolean => /^(?:\.{0,2}\/|\.{1,2}$)/.test(specifier);

/** A cache of the `file:` URL of each simulated path. URLs are slow to build, and the same at every start. */
const urls = new Map<string, string>();

/** The `file:` URL of a machine path. */
export function urlOf(path: string): string {
  let url = urls.get(path);
  if (url === undefined) urls.set(path, (url = machineUrlOf(path).href));
  return url;
}

/**
 * Resolves module specifiers for one start of a program: first in its project, then on its simulated disk. It
 * throws the same errors as Node.
 */
export class ModuleFinder {
  private readonly project: ProjectModules;
  private readonly disk: DiskModules;
  /** Returns the file extensions that are registered in `require.extensions`. */
  private readonly extensions: () => readonly string[];
  /** For each loaded module's path, the path of the module that first imported or required it. */
  private readonly firstImporters = new Map<string, string>();

  /** Whether the program has registered a TypeScript loader, which accepts more than Node. */
  hasLoader = false;

  constructor(project: ProjectModules, disk: DiskModules, extensions: () => readonly string[]) {
    this.project = project;
    this.disk = disk;
    this.extensions = extensions;
  }

  /** Whether a specifier names a Node module, or a package that Lockstep replaces. */
  isBuiltin(specifier: string, importer: string): boolean {
    return isProvided(specifier) && !this.project.isReplaced(specifier, importer);
  }

  /** Whether Node's own rules alone apply to what a module imports and requires. */
  isStrict(importer: string): boolean {
    // A file that the program has written is not among the project's.
    const isPlain = (): boolean =>
      this.project.mode.isStrict && /\.[cm]?js$/.test(importer) && this.disk.text(importer) !== null;
    return !this.hasLoader && (this.project.compiledAt(importer)?.isStrict ?? isPlain());
  }

  /** Returns the chain of importers through which a module was first reached, nearest first. */
  importersOf(path: string): readonly string[] {
    const chain = new Set([path]);
    for (const each of chain) chain.add(this.firstImporters.get(each) ?? each);
    return [...chain].slice(1);
  }

  /**
   * Resolves a request as `require` does. `importers` are the files from which to search, and `folders`
   * returns further package folders.
   */
  resolveRequire(
    request: string,
    parent: Module | null,
    importers: readonly string[],
    folders: () => readonly string[],
  ): string {
    for (const importer of importers) {
      const found = this.find(request, importer, 'require', folders, parent?.filename ?? importer);
      if (found !== null) return found;
    }
    const requireStack: string[] = [];
    for (let each = parent; each; each = each.parent ?? null) requireStack.push(each.filename ?? each.id);
    const stack = requireStack.length === 0 ? '' : `\nRequire stack:\n- ${requireStack.join('\n- ')}`;
    throw Object.assign(new Error(`Cannot find module '${request}'${stack}`), {
      code: 'MODULE_NOT_FOUND',
      requireStack,
    });
  }

  /**
   * Resolves a specifier as `import` does. A query or fragment yields a separate instance of the same file.
   */
  resolveImport(specifier: string, importer: string): ModuleLocation {
    if (specifier.startsWith('data:')) return { url: specifier, path: specifier };
    if (specifier.startsWith('node:') || this.isBuiltin(specifier, importer))
      return { url: specifier.startsWith('node:') ? specifier : `node:${specifier}`, path: specifier };
    const isUrl = specifier.startsWith('file:') || (isPath(specifier) && /[?#%]/.test(specifier));
    const url = isUrl ? new URL(specifier, urlOf(importer)) : null;
    const name = url === null ? specifier : machinePathOf(url);
    const path = this.find(name, importer, 'import', () => []);
    if (path === null) {
      const named = isPath(name) ? posix.resolve(posix.dirname(importer), name) : name;
      const meant = this.project.resolve(name, importer, 'import');
      if (typeof meant === 'string' && posix.dirname(meant).endsWith(named)) {
        const message = `Directory import '${named}' is not supported resolving ES modules imported from ${importer}`;
        throw withCode(new Error(message), 'ERR_UNSUPPORTED_DIR_IMPORT');
      }
      const missing = `${isPath(name) ? 'module' : 'package'} '${named}'`;
      throw withCode(new Error(`Cannot find ${missing} imported from ${importer}`), 'ERR_MODULE_NOT_FOUND');
    }
    if (path.startsWith('node:')) return { url: path, path };
    const extension = posix.extname(path);
    if (!IMPORTABLE.test(extension))
      throw withCode(
        new TypeError(`Unknown file extension "${extension}" for ${path}`),
        'ERR_UNKNOWN_FILE_EXTENSION',
      );
    return { url: url === null ? urlOf(path) : urlOf(path) + url.search + url.hash, path };
  }

  /** Implements `import.meta.resolve`, for which the file need not exist. */
  importUrl(specifier: string, importer: string): string {
    try {
      return this.resolveImport(specifier, importer).url;
    } catch (error) {
      if (isPath(specifier) || URL.canParse(specifier)) return new URL(specifier, urlOf(importer)).href;
      const path = this.find(specifier, importer, 'import', () => []);
      if (path === null) throw error;
      return urlOf(path);
    }
  }

  private find(
    specifier: string,
    importer: string,
    condition: Condition,
    folders: () => readonly string[],
    requestedBy = importer,
  ): string | null {
    const resolved = this.project.resolve(specifier, importer, condition);
    if (typeof resolved === 'object' && resolved !== null)
      throw withCode(new Error(resolved.message), resolved.code);
    const isStrict = this.isStrict(importer);
    const inProject =
      isStrict && resolved !== null ? this.project.resolve(specifier, importer, condition, true) : resolved;
    // An `import` has no further places to look, whereas `require` also tries the extensions that a hook has registered.
    if (inProject === null && resolved !== null && condition === 'import') return null;
    const path =
      typeof inProject === 'string'
        ? inProject
        : this.findOnDisk(specifier, posix.dirname(importer), folders(), isStrict);
    if (path !== null && !this.firstImporters.has(path)) this.firstImporters.set(path, requestedBy);
    return path;
  }

  private findOnDisk(
    specifier: string,
    folder: string,
    more: readonly string[],
    isStrict: boolean,
  ): string | null {
    const isProjectFile = (path: string): boolean => this.project.files.at(path) instanceof Buffer;
    const extensions = [...this.extensions(), ...(isStrict ? [] : ['.ts'])];
    for (const base of isPath(specifier) ? [folder] : new Set([...packageFolders(folder), ...more])) {
      const [name] = /^(?![./])(?:@[^/]*\/)?[^/]+/.exec(specifier) ?? [];
      if (name !== undefined && this.disk.hasExports(posix.join(base, name)))
        unsupported(
          `the field exports of ${name} on the simulated disk`,
          'Install the package in the project.',
          urlOf,
        );
      const found = this.disk.resolve(posix.resolve(base, specifier), extensions, isProjectFile);
      if (found === null) continue;
      const canonical = this.disk.text(found) === null ? this.project.resolve(found, found, 'require') : null;
      return typeof canonical === 'string' ? canonical : found;
    }
    return null;
  }
}
