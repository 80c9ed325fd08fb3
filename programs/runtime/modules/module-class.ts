import { posix } from 'node:path';
import { invalidType, invalidValue } from '../../node/internal/argument-errors.ts';

/** How the modules of a program are found, read and run. */
export interface ModuleSource {
  /** A module that has no file of its own, such as those of Node; null: there is none of this name. */
  builtin(name: string): { readonly value: unknown } | null;
  /** Where a module lies on the machine. `paths`: the folders to look in. */
  find(request: string, parent: Module | null, paths?: readonly string[]): string;
  /** Runs one that waits in the bundle of the program. Returns false if there is none. */
  runBundled(module: Module, filename: string): boolean;
  read(filename: string): string;
  run(module: Module, content: string, filename: string): unknown;
}

type Extension = (module: Module, filename: string) => void;

/** `module`, as a module of CommonJS knows it. */
export interface Module {
  id: string;
  path: string;
  exports: unknown;
  filename: string | null;
  loaded: boolean;
  readonly children: Module[];
  paths?: readonly string[];
  /** Undefined in a program whose first module is one of ECMAScript. */
  parent: Module | null | undefined;
  load(filename: string): void;
  require(id: unknown): unknown;
  _compile(content: string, filename: string): unknown;
}

/** `node:module`: the class of modules, whose functions programs may replace. */
export interface ModuleClass {
  new (id?: string, parent?: Module | null): Module;
  readonly _cache: Record<string, Module>;
  readonly _extensions: Record<string, Extension>;
  _load(request: string, parent?: Module | null, isMain?: boolean): unknown;
  _resolveFilename(
    request: string,
    parent?: Module | null,
    isMain?: boolean,
    options?: { readonly paths?: readonly string[] },
  ): string;
  _nodeModulePaths(from: string): string[];
  _resolveLookupPaths(request: string, parent?: Module | null): readonly string[] | null;
}

const FOLDER = 'node_modules';

/** The folders in which packages are looked for. */
function packageFolders(from: string): string[] {
  const folders: string[] = [];
  for (let folder = posix.resolve('/', from); ; folder = posix.dirname(folder)) {
    if (posix.basename(folder) !== FOLDER) folders.push(posix.join(folder, FOLDER));
    if (folder === '/') return folders;
  }
}

const isRelative = (request: string): boolean => /^\.\.?(?:\/|$)/.test(request);

/** The class of modules for one start of a program. */
export function moduleClass(source: ModuleSource): ModuleClass {
  class OwnModule implements Module {
    static readonly _cache: Record<string, Module> = Object.create(null) as Record<string, Module>;
    static readonly _pathCache: object = Object.create(null) as object;
    static readonly _extensions = Object.assign(Object.create(null) as Record<string, Extension>, {
      '.js'(module: Module, filename: string) {
        if (!source.runBundled(module, filename)) module._compile(source.read(filename), filename);
      },
      '.json'(module: Module, filename: string) {
        try {
          module.exports = JSON.parse(source.read(filename).replace(/^\uFEFF/, ''));
        } catch (error) {
          if (error instanceof SyntaxError) error.message = `${filename}: ${error.message}`;
          throw error;
        }
      },
      '.node'(module: Module, filename: string) {
        module.exports = source.builtin(filename)?.value;
      },
    });
    static readonly globalPaths: string[] = [];

    id: string;
    path: string;
    exports: unknown = {};
    filename: string | null = null;
    loaded = false;
    readonly children: Module[] = [];
    declare paths?: readonly string[];
    #parent: Module | null | undefined;

    constructor(id = '', parent?: Module | null) {
      this.id = id;
      this.path = posix.dirname(id);
      this.#parent = parent;
      parent?.children.push(this);
    }

    get parent(): Module | null | undefined {
      return this.#parent;
    }

    set parent(parent) {
      this.#parent = parent;
    }

    get isPreloading(): boolean {
      return false;
    }

    load(filename: string): void {
      this.filename = filename;
      this.paths = OwnModule._nodeModulePaths(posix.dirname(filename));
      const [, ...endings] = posix.basename(filename).split('.');
      const known = endings.map((_, at) => `.${endings.slice(at).join('.')}`);
      const ending = known.find((each) => each in OwnModule._extensions) ?? '.js';
      OwnModule._extensions[ending]?.(this, filename);
      this.loaded = true;
    }

    require(id: unknown): unknown {
      if (typeof id !== 'string') throw invalidType('id', 'of type string', id);
      if (id === '') throw invalidValue('id', id, 'must be a non-empty string');
      return OwnModule._load(id, this, false);
    }

    _compile(content: string, filename: string): unknown {
      return source.run(this, content, filename);
    }

    static _load(request: string, parent?: Module | null, isMain?: boolean): unknown {
      const own = request.startsWith('node:') ? source.builtin(request) : null;
      if (own !== null) return own.value;
      const filename = OwnModule._resolveFilename(request, parent, isMain);
      const cached = OwnModule._cache[filename];
      if (cached !== undefined) {
        if (parent && !parent.children.includes(cached)) parent.children.push(cached);
        return cached.exports;
      }
      const found = posix.isAbsolute(filename) ? null : source.builtin(filename);
      if (found !== null) return found.value;
      const module = new OwnModule(filename, parent);
      OwnModule._cache[filename] = module;
      try {
        module.load(filename);
      } catch (error) {
        Reflect.deleteProperty(OwnModule._cache, filename);
        parent?.children.splice(parent.children.indexOf(module), 1);
        throw error;
      }
      return module.exports;
    }

    static _resolveFilename(
      request: string,
      parent?: Module | null,
      _isMain?: boolean,
      options?: { readonly paths?: readonly string[] },
    ): string {
      if (!isRelative(request) && !posix.isAbsolute(request) && source.builtin(request) !== null)
        return request;
      return source.find(request, parent ?? null, options?.paths);
    }

    static _nodeModulePaths(from: string): string[] {
      return packageFolders(from);
    }

    static _resolveLookupPaths(request: string, parent?: Module | null): readonly string[] | null {
      if (isRelative(request)) return parent?.filename ? [posix.dirname(parent.filename)] : ['.'];
      if (!posix.isAbsolute(request) && source.builtin(request) !== null) return null;
      return [...(parent?.paths ?? []), ...OwnModule.globalPaths];
    }
  }
  return Object.defineProperty(OwnModule, 'name', { value: 'Module' });
}
