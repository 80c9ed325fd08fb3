import { posix } from 'node:path';
import { compileFunction } from 'node:vm';
import { machinePathOf } from '../../os/linux/file-urls.ts';
import { withCode } from '../../node/internal/argument-errors.ts';
import { systemError } from '../../os/disk/system-error.ts';
import { expectBuiltinChanges } from '../isolation/builtin-changes.ts';
import type { RunningProgram } from '../running-program.ts';
import { loadAddon } from '../addons/load-addon.ts';
import type { CompiledModule, GlobalsSetter } from './compile/compile-module.ts';
import { withoutHashbang } from './compile/transform.ts';
import type { ImportEntry } from './compile/transformed-module.ts';
import { CompileError } from './compile/transpile.ts';
import { decoratorHelpers } from './legacy-decorators.ts';
import { DiskModules } from './disk-modules.ts';
import { EsModules } from './es-modules.ts';
import type { Evaluation, Linkage, ModuleLocation } from './es-modules.ts';
import {
  defineTranspiledExports,
  observableExports,
  namespaceForRequire,
  transpiledImport,
} from './interop.ts';
import { moduleClass, requireOf } from './module-class.ts';
import type { Module, ModuleClass } from './module-class.ts';
import { moduleContext } from './module-context.ts';
import type { ModuleContext } from './module-context.ts';
import { ModuleFinder, urlOf } from './module-finder.ts';
import type { ProjectModules } from './project-modules.ts';
import { TYPESCRIPT_FILE } from './resolver.ts';
import type { Entry, ProgramLoader } from './program-loader.ts';
import { commonJsExports } from './commonjs-exports.ts';
import { outsideProgram } from '../current.ts';
import { sync } from '../../node/fs/sync.ts';
import { wasmModuleText } from './wasm-module.ts';

/** An entry module whose evaluation has begun. */
export interface StartedEntry {
  readonly exports: unknown;
  /** A promise for the end of evaluation, or null if the module has finished. */
  readonly pending: Promise<void> | null;
}

const DATA_URL = /^data:(?:text|application)\/(javascript|json)[^,]*?(;base64)?,([^]*)$/;

/**
 * Loads the modules of one start of a program, file by file, as Node does.
 *
 * `start-program.ts` creates it, sets `program.global`, loads the preloads and calls `start`. `Module` caches
 * the CommonJS modules and `esModules` the ES modules; both call back here to compile and run a file. Paths
 * are those of the simulated machine, and a file that a program has written takes precedence over the
 * project's.
 */
export class Loader implements ProgramLoader {
  readonly Module: ModuleClass;
  readonly project: ProjectModules;
  private readonly program: RunningProgram;
  private readonly disk: DiskModules;
  private readonly finder: ModuleFinder;
  private readonly esModules: EsModules;
  private readonly helpers = decoratorHelpers(() => Reflect.get(this.program.global, 'Reflect') as object);
  /**
   * The instantiated modules, each with the globals that it keeps in local variables and the setter that
   * updates them.
   */
  private readonly instances: { readonly globals: readonly string[]; readonly set: GlobalsSetter }[] = [];
  /** The paths of the modules whose top level is running, innermost last. */
  private readonly evaluating: string[] = [];
  /** The entry module's path. It is empty until `start`, and so while the preloads run. */
  private entry = '';
  /** Code that runs only to compute the program's state for properties does not count as reached. */
  private readonly hit = (index: number): void => {
    if (!this.program.kernel.isObserved) this.project.probes?.hit(index);
  };

  /** @param builtin the `require` function for Node's built-in modules */
  constructor(program: RunningProgram, project: ProjectModules, builtin: (name: string) => unknown) {
    this.program = program;
    this.project = project;
    this.disk = new DiskModules(program.files);
    this.finder = new ModuleFinder(project, this.disk, () => Object.keys(this.Module._extensions));
    this.Module = moduleClass({
      builtin,
      isBuiltin: (request, parent) => this.finder.isBuiltin(request, parent?.filename ?? ''),
      find: (request, parent, paths) => this.find(request, parent, paths),
      globalFolders: () => this.globalFolders(),
      read: (path) => this.textAt(path),
      run: (module, path, text) => this.runCommonJs(module, path, this.compile(path, text)),
      addon: (path) =>
        loadAddon({ path, realPath: project.realPath(path), importers: this.finder.importersOf(path) }),
      setMain: (module) => void Object.assign(program.process, { mainModule: module }),
    });
    this.esModules = new EsModules({
      locate: ({ specifier, hasAttributes = false }, importer) =>
        this.locate(specifier, importer, hasAttributes),
      isStrict: (importer) => this.finder.isStrict(importer),
      visibleExports: (path, importer) => this.visibleExports(path, importer),
      esModuleAt: (path) => this.esModuleAt(path),
      require: (path) => (path.startsWith('/') ? this.Module._load(path) : builtin(path)),
      instantiate: (location, code, linkage) => this.instantiateEsModule(location, code, linkage),
      usesInterop: (importer) => this.usesInterop(importer),
      evaluate: (path, code, run) => this.evaluate(path, code, run),
    });
  }

  /** Runs the entry module. */
  start({ path: named, text }: Entry): StartedEntry {
    const path = text === undefined ? this.finder.resolveRequire(named, null, [named], () => []) : named;
    this.entry = path;
    const code = text === undefined ? this.esModuleAt(path) : this.compile(path, text);
    if (code?.format === 'module') {
      const location = { url: urlOf(path), path };
      const exports = observableExports(this.esModules.link(location, code));
      // Properties may read the exports even if the module throws.
      this.program.exports = exports;
      return { exports, pending: this.esModules.import(location).pending };
    }
    if (code === null) return { exports: this.Module._load(path, null, true), pending: null };
    const module = this.moduleAt(path);
    this.runCommonJs(module, path, code);
    return { exports: module.exports, pending: null };
  }

  /** Imports a specifier as an `import` statement in the module at the path `importer` would. */
  import(specifier: string, importer: string): Evaluation {
    return this.esModules.import(this.finder.resolveImport(specifier, importer), importer);
  }

  requireAt(from: unknown): (id: unknown) => unknown {
    const path =
      from instanceof URL || String(from).startsWith('file:') ? machinePathOf(String(from)) : String(from);
    return requireOf(this.Module, this.moduleAt(path.endsWith('/') ? `${path}noop.js` : path));
  }

  registerLoader(): void {
    this.finder.hasLoader = true;
  }

  importers(): readonly string[] {
    const path = this.evaluating.at(-1);
    return path === undefined ? [] : [path, ...this.finder.importersOf(path)];
  }

  realPath(path: string): string | null {
    return this.project.realPath(path) ?? this.project.files.fileAt(path);
  }

  generatedContext(): ModuleContext {
    this.program.hasSloppyCode = true;
    return moduleContext({ import: this.dynamicImport(this.evaluating.at(-1) ?? this.entry) });
  }

  /** Updates the modules' variables after the program has reassigned a global. */
  globalChanged(name: string): void {
    for (const { globals, set } of this.instances) if (globals.includes(name)) set(this.valuesOf(globals));
  }

  valuesOf(globals: readonly string[]): readonly unknown[] {
    return globals.map((name) => Reflect.get(this.program.global, name) as unknown);
  }

  private find(request: string, parent: Module | null, paths?: readonly string[]): string {
    const { files } = this.program;
    const importers = paths?.map((path) => posix.join(files.absolutePath(path), 'noop.js')) ?? [
      parent?.filename ?? files.absolutePath('noop.js'),
    ];
    return this.finder.resolveRequire(request, parent, importers, () => [
      ...((!paths && parent?.paths) || []),
      ...this.globalFolders(),
    ]);
  }

  private globalFolders(): readonly string[] {
    const { files, process } = this.program;
    return (process.env['NODE_PATH']?.split(':') ?? [])
      .filter(Boolean)
      .map((each) => files.absolutePath(each));
  }

  /** Creates a `Module` object for a file, without adding it to `require.cache`. */
  private moduleAt(path: string): Module {
    return Object.assign(new this.Module(path), {
      filename: path,
      paths: this.Module._nodeModulePaths(posix.dirname(path)),
    });
  }

  private textAt(path: string): string {
    const written = this.disk.text(path);
    if (written !== null) return written;
    if (this.project.realPath(path) !== null) return this.project.text(path);
    const file = this.project.files.at(path);
    if (file instanceof Buffer) return String(file);
    throw systemError('ENOENT', 'open', path);
  }

  /** Compiles the module at a path. If `sourceText` is given, it is used instead of the file's content. */
  private compile(path: string, sourceText?: string): CompiledModule {
    const isInProject = this.project.realPath(path) !== null;
    const text = sourceText ?? (isInProject ? this.disk.text(path) : this.textAt(path));
    try {
      if (text === null) return this.project.compileFile(path);
      // The project's "type" does not apply to files that a program generates.
      const isReplacedFile = isInProject && sourceText === undefined;
      const isModule = sourceText === undefined && this.disk.isModuleFolder(posix.dirname(path));
      return this.project.compileText(path, text, isReplacedFile ? undefined : isModule);
    } catch (error) {
      throw error instanceof CompileError ? syntaxError(error, path, text ?? this.textAt(path)) : error;
    }
  }

  /** Compiles a file or a `data:` URL. Returns null if it is not an ES module. */
  private esModuleAt(path: string): CompiledModule | null {
    const [, type, base64, data = ''] = (path.startsWith('data:') && DATA_URL.exec(path)) || [];
    if (type !== undefined) {
      const text = base64 === undefined ? decodeURIComponent(data) : Buffer.from(data, 'base64').toString();
      return this.compile('/[data].mjs', type === 'json' ? `export default ${text}` : text);
    }
    if (!path.startsWith('/') || /\.(?:json|node)$/.test(path)) return null;
    if (path.endsWith('.wasm'))
      return this.project.compileText(path, wasmModuleText(sync.readFileSync(path) as Buffer), true);
    const code = this.compile(path);
    if (code.format !== 'module') return null;
    this.expectLoadable(path, code);
    return code;
  }

  /** @throws the error of Node's type stripping, if the file needs a TypeScript loader and the program has none */
  private expectLoadable(path: string, { nodeRejection }: CompiledModule): void {
    if (nodeRejection === undefined || this.finder.hasLoader) return;
    const { code, message, line } = nodeRejection;
    const error = new SyntaxError(`${message} (${path}${line === undefined ? '' : `:${line}`})`);
    throw code === undefined ? error : withCode(error, code);
  }

  private locate(specifier: string, importer: string, hasAttributes: boolean): ModuleLocation {
    const location = this.finder.resolveImport(specifier, importer);
    if (hasAttributes || !location.path.endsWith('.json') || !this.finder.isStrict(importer)) return location;
    throw withCode(
      new TypeError(`Module "${location.url}" needs an import attribute of "type: json"`),
      'ERR_IMPORT_ATTRIBUTE_MISSING',
    );
  }

  private visibleExports(path: string, importer: string): readonly string[] | null {
    const isReal =
      this.project.realPath(path) !== null &&
      this.disk.text(path) === null &&
      !this.project.isReplacement(path);
    if (!isReal || TYPESCRIPT_FILE.test(path) || !this.finder.isStrict(importer)) return null;
    return outsideProgram(() => commonJsExports(this.project, path));
  }

  private usesInterop(importer: string): boolean {
    return (
      !this.finder.isStrict(importer) &&
      TYPESCRIPT_FILE.test(importer) &&
      this.project.compiledAt(importer)?.type === 'detect'
    );
  }

  private dynamicImport(importer: string): ModuleContext['import'] {
    return async (specifier, options) => {
      const location = this.locate(String(specifier), importer, options !== undefined);
      // The importer finishes evaluating first.
      await Promise.resolve();
      const { namespace, pending } = this.esModules.import(location, importer);
      if (pending !== null) await pending;
      return namespace;
    };
  }

  private evaluate<R>(path: string, code: CompiledModule, run: () => R): R {
    if (code.mayChangeBuiltins) expectBuiltinChanges();
    this.program.hasSloppyCode ||= code.isSloppy;
    this.evaluating.push(path);
    try {
      return run();
    } finally {
      this.evaluating.pop();
    }
  }

  /**
   * Binds a module to this program's globals, and returns its body without running it. `variables` is empty,
   * or holds `exports`, `require`, `module`, `__filename` and `__dirname`.
   */
  private bodyOf(
    code: CompiledModule,
    context: ModuleContext,
    variables: readonly unknown[],
  ): (...args: unknown[]) => unknown {
    const { globals } = code;
    const [set, body] = code.instantiate(context, this.helpers, ...this.valuesOf(globals), ...variables);
    if (globals.length > 0) this.instances.push({ globals, set });
    return body;
  }

  private runCommonJs(module: Module, path: string, code: CompiledModule): unknown {
    this.expectLoadable(path, code);
    if (code.format === 'module') {
      module.exports = this.requireEsModule({ url: urlOf(path), path }, code);
      return undefined;
    }
    const exports = module.exports as object;
    const variables = [exports, requireOf(this.Module, module), module, path, posix.dirname(path)];
    const declared = code.interface;
    const context = moduleContext({
      import: this.dynamicImport(path),
      hit: this.hit,
      ...(declared !== null && {
        define: (getters) => defineTranspiledExports(exports, declared.exports, getters),
        require(index) {
          const entry = declared.imports[index] as ImportEntry;
          return transpiledImport(entry, module.require(entry.specifier), exports);
        },
      }),
    });
    const body = this.bodyOf(code, context, variables);
    return this.evaluate(path, code, () => Reflect.apply(body, exports, variables));
  }

  private requireEsModule(location: ModuleLocation, code: CompiledModule): unknown {
    this.esModules.link(location, code);
    if (this.esModules.isAsync(location)) {
      const message = 'require() cannot be used on an ESM graph with top-level await. Use import() instead.';
      throw withCode(new Error(`${message}\n  Requiring ${location.path}`), 'ERR_REQUIRE_ASYNC_MODULE');
    }
    return namespaceForRequire(this.esModules.import(location).namespace);
  }

  private instantiateEsModule(
    { url, path }: ModuleLocation,
    code: CompiledModule,
    linkage: Linkage,
  ): unknown {
    const dirname = posix.dirname(path);
    const meta = {
      dirname,
      filename: path,
      ...('main' in import.meta && { main: path === this.entry }),
      resolve: (specifier: unknown) => this.finder.importUrl(String(specifier), path),
      url,
    };
    const context = moduleContext({ import: this.dynamicImport(path), hit: this.hit, meta, ...linkage });
    const variables =
      code.isOwn && !code.isStrict ? [undefined, this.requireAt(path), undefined, path, dirname] : [];
    return this.bodyOf(code, context, variables)();
  }
}

/**
 * Converts a compile error to the `SyntaxError` that the program sees. For CommonJS that is V8's own error,
 * as in Node.
 */
function syntaxError({ message, line, column }: CompileError, path: string, text: string): unknown {
  if (!/\.[cm]?tsx?$|\.mjs$/.test(path) && !/^\s*(?:import|export)\b/m.test(text))
    try {
      compileFunction(withoutHashbang(text), [], { filename: path });
    } catch (error) {
      return error;
    }
  return new SyntaxError(`${message} (${path}:${line}:${column})`);
}
