import { posix } from 'node:path';
import { traceSync } from '../../node/diagnostics/diagnostics-channel.ts';
import { invalidType, invalidValue } from '../../node/internal/argument-errors.ts';
import { ancestorsOf } from '../../../../reports/paths.ts';

/** The operations with which a program's `Module` class finds, reads and runs modules. */
export interface ModuleSource {
  /** Returns a module that has no file, such as one of Node's built-in modules. */
  builtin(name: string): unknown;
  isBuiltin(request: string, parent?: Module | null): boolean;
  /** Returns the folders that `NODE_PATH` names. */
  globalFolders(): readonly string[];
  /** Resolves a request to a path on the simulated machine. `paths` lists the folders to search. */
  find(request: string, parent: Module | null, paths?: readonly string[]): string;
  read(filename: string): string;
  /** Runs a CommonJS module: the source text `content` or, by default, the file itself. */
  run(module: Module, filename: string, content?: string): unknown;
  addon(filename: string): unknown;
  /** Called when the program's entry module is CommonJS, before it runs. */
  setMain(module: Module): void;
}

const MAIN = Symbol('main');

type Extension = (module: Module, filename: string) => void;

/** The `module` object of a CommonJS module. */
export interface Module {
  id: string;
  path: string;
  exports: unknown;
  filename: string | null;
  loaded: boolean;
  readonly children: Module[];
  paths?: readonly string[];
  /** The module that first required this one. It is undefined in a program whose entry is an ES module. */
  parent: Module | null | undefined;
  load(filename: string): void;
  require(id: unknown): unknown;
  _compile(content: string, filename: string): unknown;
}

/** The `Module` class of `node:module`, whose static functions programs may replace. */
export interface ModuleClass {
  new (id?: string, parent?: Module | null): Module;
  readonly _cache: Record<string, Module>;
  readonly _extensions: Record<string, Extension>;
  /** The entry module, which programs read as `require.main`. */
  [MAIN]: Module | undefined;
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

/** The `node_modules` folders to search, nearest first. */
export function packageFolders(from: string): string[] {
  return ancestorsOf(posix.resolve('/', from), posix)
    .filter((folder) => posix.basename(folder) !== FOLDER)
    .map((folder) => posix.join(folder, FOLDER));
}

const isRelative = (request: string): boolean => /^\.\.?(?:\/|$)/.test(request);

/** Creates the `Module` class for one start of a program. */
export function moduleClass(source: ModuleSource): ModuleClass {
  class OwnModule implements Module {
    static readonly _cache: Record<string, Module> = Object.create(null) as Record<string, Module>;
    static readonly _pathCache: object = Object.create(null) as object;
    static readonly _extensions = Object.assign(Object.create(null) as Record<string, Extension>, {
      '.js'(module: Module, filename: string) {
        // Only a hook that has replaced `_compile` needs the text.
        if (Reflect.get(module, '_compile') === compile) source.run(module, filename);
        else module._compile(source.read(filename), filename);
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
        module.exports = source.addon(filename);
      },
    });
    static readonly globalPaths: string[] = [];
    declare static [MAIN]: Module | undefined;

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
      const extension = known.find((each) => each in OwnModule._extensions) ?? '.js';
      OwnModule._extensions[extension]?.(this, filename);
      this.loaded = true;
    }

    require(id: unknown): unknown {
      if (typeof id !== 'string') throw invalidType('id', 'of type string', id);
      if (id === '') throw invalidValue('id', id, 'must be a non-empty string');
      const context = { __proto__: null, parentFilename: this.filename, id };
      return traceSync('module.require', context, () => OwnModule._load(id, this, false));
    }

    _compile(content: string, filename: string): unknown {
      return source.run(this, filename, content);
    }

    static _load(request: string, parent?: Module | null, isMain?: boolean): unknown {
      if (request.startsWith('node:')) return source.builtin(request);
      const filename = OwnModule._resolveFilename(request, parent, isMain);
      const cached = OwnModule._cache[filename];
      if (cached !== undefined) {
        if (parent && !parent.children.includes(cached)) parent.children.push(cached);
        return cached.exports;
      }
      if (source.isBuiltin(filename, parent)) return source.builtin(filename);
      const module = new OwnModule(filename, parent);
      if (isMain === true) {
        module.id = '.';
        Object.defineProperty(OwnModule, MAIN, { value: module, configurable: true });
        source.setMain(module);
      }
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
      if (source.isBuiltin(request, parent)) return request;
      return source.find(request, parent ?? null, options?.paths);
    }

    static _findPath(request: string, paths?: readonly string[] | null): string | false {
      try {
        return source.find(request, null, paths?.length ? paths : ['/']);
      } catch {
        return false;
      }
    }

    /** Only renews the list that programs read, because each lookup reads `NODE_PATH` itself. */
    static _initPaths(): void {
      OwnModule.globalPaths.splice(0, Infinity, ...source.globalFolders());
    }

    static _nodeModulePaths(from: string): string[] {
      return packageFolders(from);
    }

    static _resolveLookupPaths(request: string, parent?: Module | null): readonly string[] | null {
      if (isRelative(request)) return parent?.filename ? [posix.dirname(parent.filename)] : ['.'];
      if (source.isBuiltin(request, parent)) return null;
      return [...(parent?.paths ?? []), ...OwnModule.globalPaths];
    }
  }
  const compile: unknown = Reflect.get(OwnModule.prototype, '_compile');
  return Object.defineProperty(OwnModule, 'name', { value: 'Module' });
}

function validateRequest(request: unknown): void {
  if (typeof request !== 'string') throw invalidType('request', 'of type string', request);
}

/** Creates the `require` function of a module. */
export function requireOf(Module: ModuleClass, module: Module): (id: unknown) => unknown {
  const require = (id: unknown): unknown => module.require(id);
  const resolve = (request: string, options?: { readonly paths?: readonly string[] }): string => {
    validateRequest(request);
    return Module._resolveFilename(request, module, false, options);
  };
  resolve.paths = (request: string): readonly string[] | null => {
    validateRequest(request);
    return Module._resolveLookupPaths(request, module);
  };
  require.resolve = resolve;
  require.main = Module[MAIN];
  require.extensions = Module._extensions;
  require.cache = Module._cache;
  return require;
}
