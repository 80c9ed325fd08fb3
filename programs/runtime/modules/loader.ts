import { readFileSync } from 'node:fs';
import { isBuiltin } from 'node:module';
import { posix } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { program } from '../current.ts';
import { invalidType } from '../../node/internal/argument-errors.ts';
import { calls } from '../../node/fs/calls.ts';
import { exists } from '../../node/fs/exists.ts';
import type { ProjectFiles } from './project-files.ts';
import { moduleClass } from './module-class.ts';
import type { Module, ModuleClass, ModuleSource } from './module-class.ts';
import type { Compile } from './module-compiler.ts';
import { isNoModule } from './module-ending.ts';

type Require = (name: string) => unknown;

/** A module that is in the bundle, and runs when it is asked for. */
export interface LaterModule {
  readonly load: () => Promise<unknown>;
  /** Absent: `require` cannot load it. */
  readonly require?: () => unknown;
}

const ENDINGS = ['', '.js', '.json', '.ts', '/index.js', '/index.ts'];

// Loading takes no time, as for the modules of the bundle. Packages look for optional ones in some versions of Node and not in others,
// and the runs of these would differ otherwise.
const isFile = (path: string): boolean => exists(path)() && calls.stat(path)()?.isFile() === true;
const textAt = (path: string): string => String(calls.readFile(path)());

/** What a module is told about itself. */
export interface ModulePlace {
  readonly meta: object;
  readonly filename: string;
  readonly dirname: string;
  readonly require: unknown;
  /** `import()`. */
  readonly load: unknown;
}

/** Loads what one start of a program asks for by names that are computed: no part of its bundle, or one that waits there. */
export class Loader {
  private readonly own: Require;
  private readonly project: ProjectFiles;
  private readonly compile: Compile;
  private later: Readonly<Record<string, LaterModule>> = {};
  private readonly places = new Map<string, ModulePlace>();
  /** `node:module`. */
  readonly Module: ModuleClass;
  /** Those that have a place on the machine, by that. */
  private readonly modules = new Map<string, Module>();
  /** Where the program itself lies. */
  private readonly entry: string;
  /** `require.main`: there if the program itself is a module of CommonJS. */
  private main: Module | undefined;

  /** `own`: `require` for modules of Node. */
  constructor(entry: string, own: Require, project: ProjectFiles, compile: Compile) {
    this.entry = entry;
    this.own = own;
    this.project = project;
    this.compile = compile;
    const source: ModuleSource = {
      builtin: (name) => this.ownOrNull(name),
      find: (request, parent, paths) => this.found(request, parent, paths),
      runBundled: (module, filename) => this.runBundled(module, filename),
      read(filename) {
        const real = project.packageFile(filename);
        return real === null ? textAt(filename) : readFileSync(real, 'utf8');
      },
      run: (module, content, filename) => this.run(module, content, filename),
    };
    this.Module = moduleClass(source);
  }

  /** Says what waits in the bundle. */
  add(modules: Readonly<Record<string, LaterModule>>): void {
    this.later = modules;
  }

  /** What the module at a place on the machine is told. */
  placeOf(filename: string): ModulePlace {
    const known = this.places.get(filename) ?? this.newPlace(filename);
    this.places.set(filename, known);
    return known;
  }

  private newPlace(filename: string): ModulePlace {
    const dirname = posix.dirname(filename);
    const { Module } = this;
    const expectText = (name: string, value: unknown): void => {
      if (typeof value !== 'string') throw invalidType(name, 'of type string', value);
    };
    const resolve = (request: string, options?: { readonly paths?: readonly string[] }): string => {
      expectText('request', request);
      return Module._resolveFilename(request, this.moduleAt(filename), false, options);
    };
    const paths = (request: string): readonly string[] | null => {
      expectText('request', request);
      return Module._resolveLookupPaths(request, this.moduleAt(filename));
    };
    const require = Object.assign((id: unknown): unknown => this.moduleAt(filename).require(id), {
      resolve: Object.assign(resolve, { paths }),
      main: undefined,
      extensions: Module._extensions,
      cache: Module._cache,
    });
    Object.defineProperty(require, 'main', { get: () => this.main, enumerable: true });
    const meta = {
      ...('main' in import.meta && { main: filename === this.entry }),
      dirname,
      filename,
      resolve: (name: string) =>
        isBuiltin(name) ? name : pathToFileURL(this.resolved(name, filename, 'package')).href,
      url: pathToFileURL(filename).href,
    };
    return { meta, filename, dirname, require, load: (name: unknown) => this.loaded(String(name), filename) };
  }

  /** `module`, for the one at a place. Programs tell by it whether they were started or asked for. */
  newModule(filename: string): Module {
    const known = this.modules.get(filename);
    if (known !== undefined && !known.loaded) return known;
    const isMain = this.main === undefined && filename === this.entry;
    const made = this.moduleAt(filename, isMain ? null : this.main);
    if (isMain) {
      this.main = made;
      made.id = '.';
      Object.assign(program().process, { mainModule: made });
    }
    this.Module._cache[filename] ??= made;
    // It runs now, and to its end.
    queueMicrotask(() => {
      made.loaded = true;
    });
    return made;
  }

  /** The module at a place, or one that stands for it. */
  private moduleAt(filename: string, parent?: Module | null): Module {
    const known = this.modules.get(filename);
    if (known !== undefined) return known;
    const made = new this.Module(filename, parent);
    made.filename = filename;
    made.paths = this.Module._nodeModulePaths(posix.dirname(filename));
    this.modules.set(filename, made);
    return made;
  }

  /** `createRequire`. */
  requireAt(from: unknown): unknown {
    const isUrl = from instanceof URL || String(from).startsWith('file:');
    const place = isUrl ? fileURLToPath(String(from)) : String(from);
    return this.placeOf(place.endsWith('/') ? `${place}noop.js` : place).require;
  }

  private runBundled(module: Module, filename: string): boolean {
    const later = this.later[filename];
    if (later?.require === undefined) return false;
    this.modules.set(filename, module);
    module.exports = later.require();
    return true;
  }

  /** Where a module lies. What fails names the modules that have asked. */
  private found(request: string, parent: Module | null, paths?: readonly string[]): string {
    const from = parent?.filename ?? this.entry;
    const places = paths === undefined ? [from] : paths.map((path) => posix.resolve(path, 'index.js'));
    for (const place of places) {
      const found = this.lookedUp(request, place) ?? this.onDisk(request, place);
      if (found !== null) return found;
    }
    const requireStack: string[] = [];
    for (let each = parent; each; each = each.parent ?? null) requireStack.push(each.filename ?? each.id);
    const stack = requireStack.length === 0 ? '' : `\nRequire stack:\n- ${requireStack.join('\n- ')}`;
    const error = new Error(`Cannot find module '${request}'${stack}`);
    throw Object.assign(error, { code: 'MODULE_NOT_FOUND', requireStack });
  }

  /** A package or a folder among the files that the program has written itself; null: there is none. */
  private onDisk(request: string, from: string): string | null {
    const folder = posix.dirname(from);
    const folders = isPath(request) ? [folder] : this.Module._nodeModulePaths(folder);
    const endings = ['', ...Object.keys(this.Module._extensions)];
    const at = (path: string): string | undefined => endings.map((ending) => path + ending).find(isFile);
    for (const path of folders.map((each) => pathFrom(each, request))) {
      const about = posix.join(path, 'package.json');
      const { main = 'index' } = isFile(about)
        ? (JSON.parse(textAt(about)) as { readonly main?: string })
        : {};
      const found =
        at(path) ??
        at(posix.join(path, main)) ??
        at(posix.join(path, main, 'index')) ??
        at(posix.join(path, 'index'));
      if (found !== undefined) return found;
    }
    return null;
  }

  private async loaded(name: string, from: string): Promise<unknown> {
    const own = isPath(name) ? null : this.ownOrNull(name);
    if (own !== null) return namespaceOf(own.value);
    const place = this.resolved(name, from, 'package');
    const found = await this.later[place]?.load();
    if (found === undefined && !isBuiltin(place)) expectModule(place);
    return found ?? namespaceOf(this.moduleAt(from).require(place));
  }

  /** A module of Node, or what else Lockstep has for programs; null: there is none of this name. */
  private ownOrNull(name: string): { readonly value: unknown } | null {
    try {
      return { value: this.own(name) };
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== 'MODULE_NOT_FOUND') throw error;
      return null;
    }
  }

  /** Where a module lies on the machine. */
  private resolved(name: string, from: string, kind: 'module' | 'package' = 'module'): string {
    const found = isBuiltin(name) ? name : this.lookedUp(name, from);
    if (found !== null) return found;
    const message = `Cannot find ${isPath(name) ? 'module' : kind} '${name}' imported from ${from}`;
    throw Object.assign(new Error(message), { code: 'ERR_MODULE_NOT_FOUND' });
  }

  /** The same in the bundle, among the files beside the program, and in the packages of its project; null: it is not there. */
  private lookedUp(name: string, from: string): string | null {
    const path = isPath(name) ? pathFrom(posix.dirname(from), name) : '';
    const isInstalled = path.startsWith('/node_modules/');
    if (path === '' || isInstalled || this.project.packageFile(from) !== null)
      return this.project.packageAt(from, isInstalled && !name.startsWith('.') ? path : name);
    const isThere = (each: string): boolean => each in this.later || isFile(each);
    return ENDINGS.map((ending) => path + ending).find(isThere) ?? null;
  }

  private run(module: Module, text: string, place: string): unknown {
    this.modules.set(place, module);
    const own = this.placeOf(place);
    const values = { ...program().scope, exports: module.exports, module, require: own.require };
    const all = { ...values, __filename: place, __dirname: own.dirname, lockstep_meta: own.meta };
    const body = this.compile(place, text, Object.keys(all));
    return Reflect.apply(body, module.exports, Object.values(all));
  }
}

/** `require` runs whatever it is given, and `import()` does not. */
function expectModule(place: string): void {
  if (!isNoModule(place)) return;
  const error = new TypeError(`Unknown file extension "${posix.extname(place)}" for ${place}`);
  throw Object.assign(error, { code: 'ERR_UNKNOWN_FILE_EXTENSION' });
}

/** What `import()` makes of a module of CommonJS. */
function namespaceOf(exports: unknown): unknown {
  const isObject = (typeof exports === 'object' && exports !== null) || typeof exports === 'function';
  if (isObject && '__esModule' in exports) return exports;
  const namespace = Object.defineProperty({}, 'default', { value: exports, enumerable: true });
  for (const name of isObject ? Object.getOwnPropertyNames(exports) : [])
    if (name !== 'default')
      Object.defineProperty(namespace, name, {
        get: () => Reflect.get(exports as object, name) as unknown,
        enumerable: true,
      });
  return namespace;
}

function pathFrom(folder: string, name: string): string {
  return name.startsWith('file:') ? fileURLToPath(name) : posix.resolve(folder, name);
}

function isPath(name: string): boolean {
  return /^(?:\.{0,2}\/|\.{1,2}$|file:)/.test(name);
}
