import { existsSync, readFileSync } from 'node:fs';
import { dirname, extname, isAbsolute, join, posix } from 'node:path';
import { REAL_ROOT } from '../real-frame.ts';
import { toHostSpecifier } from '../addons/host-package.ts';
import type { CodeMeter, InstrumentedText } from '../../../../platform/programs/code-meter.ts';
import { outsideProgram } from '../current.ts';
import type { PatchedFiles } from '../../../../platform/programs/loadable-process.ts';
import { ProgramError } from '../../../../platform/programs/program-error.ts';
import { compileCached, compileUncached } from './compile/compile-module.ts';
import type { CompiledModule, ModuleText } from './compile/compile-module.ts';
import { ProjectTypes } from './compile/declared-types.ts';
import { TransformCache, sha1 } from './compile/transform-cache.ts';
import type { TransformSettings } from './compile/transform.ts';
import type { Language } from './compile/transpile.ts';
import { inlineTypeAliases } from './compile/type-aliases.ts';
import { ProjectFiles } from './project-files.ts';
import { packageOf } from './project-layout.ts';
import type { ProjectLayout } from './project-layout.ts';
import { Resolver, TYPESCRIPT_FILE } from './resolver.ts';
import type { Condition } from './resolver.ts';
import { debugCommentFor } from './source-maps.ts';
import type { CompilerOptions } from './compile/transpile.ts';
import { ancestorsOf } from '../../../../reports/paths.ts';
import { LENIENT } from './node-mode.ts';
import type { NodeMode } from './node-mode.ts';

/**
 * The result of resolving a specifier: a simulated path or a `node:` module, null if no file was found, or the error that Node
 * would throw for any other reason.
 */
export type Resolved = string | { readonly code: string; readonly message: string } | null;

/**
 * The maximum number of generated modules in the cache. A program may generate different ones in each run.
 */
const MAX_TEXTS = 2000;

/** The options with which a compiler does what Node's type stripping does. */
const TYPE_STRIPPING: CompilerOptions = { verbatimModuleSyntax: true, useDefineForClassFields: true };

const isRelative = (specifier: string): boolean => /^\.\.?(?:\/|$)/.test(specifier);

/**
 * The modules of a program's project, by their paths on the machine. Each is resolved, read and compiled once, on first use, and all
 * starts of the program share the result.
 */
export class ProjectModules {
  readonly layout: ProjectLayout;
  readonly files: ProjectFiles;
  /** The packages whose native addons the user allows. */
  readonly addons: readonly string[];
  /** The hash of each real file that any run has loaded, by simulated path, for the digest in `code.ts`. */
  readonly hashes = new Map<string, string>();
  /** The text of each module that is the project's own. */
  readonly ownTexts = new Map<string, string>();
  /** The paths of the other modules that have been compiled. */
  private readonly packageModules = new Set<string>();
  /** Whether a loaded module mentions `lockstep/assert`. */
  hasAssertions = false;
  /** The modules that have probes, by simulated path, and the object that the probes call. */
  readonly instrumented = new Map<string, InstrumentedText>();
  probes: CodeMeter['probes'] | null = null;
  /** Adds probes to a module that was not loaded when the measuring began. It is null without `--coverage`. */
  private measureLate: ((path: string) => void) | null = null;
  /**
   * Whether TypeScript may be compiled to CommonJS. If false, it stays an ES module regardless of its
   * `tsconfig.json`.
   */
  private allowsCommonJs = true;
  readonly mode: NodeMode;
  private readonly patched: PatchedFiles;
  private readonly resolver = new Resolver();
  private readonly types = new ProjectTypes({
    resolve: (specifier, importer) => {
      const found = this.resolve(specifier, importer, 'import');
      return typeof found === 'string' && TYPESCRIPT_FILE.test(found) ? found : null;
    },
    read: (path) => this.read(path),
  });
  /** The transform cache on the real disk; null if the project has no package folder. */
  private readonly cache: TransformCache | null;
  private readonly replacements: ReadonlyMap<string, string>;
  /**
   * The real file of each simulated path. `text` and `compileFile` need an entry, from `add` or `resolve`.
   */
  private readonly realPaths = new Map<string, string>();
  /** The results by condition, importer and specifier. They are never invalidated, not even failures. */
  private readonly resolved = {
    import: new Map<string, Map<string, Resolved>>(),
    require: new Map<string, Map<string, Resolved>>(),
    'strict import': new Map<string, Map<string, Resolved>>(),
    'strict require': new Map<string, Map<string, Resolved>>(),
  };
  private readonly texts = new Map<string, string>();
  private readonly compiledFiles = new Map<string, CompiledModule>();
  private readonly compiledTexts = new Map<string, CompiledModule>();
  /** The latest compiled module for each path, for mapping stack frames. */
  private readonly latest = new Map<string, CompiledModule>();

  /** @param replacements maps a specifier to the real file that is loaded in its place */
  constructor(
    layout: ProjectLayout,
    replacements: ReadonlyMap<string, string>,
    addons: readonly string[] = [],
    mode = LENIENT,
    patched: PatchedFiles = new Map(),
  ) {
    this.patched = patched;
    this.mode = mode;
    this.addons = addons;
    this.layout = layout;
    this.files = new ProjectFiles(layout);
    this.replacements = replacements;
    const [packages] = layout.packageFolders;
    this.cache = packages === undefined ? null : new TransformCache(packages);
  }

  /** Registers a real file as a module of the project, and returns its simulated path. */
  add(file: string): string {
    const path = this.layout.machinePath(file);
    this.realPaths.set(path, file);
    return path;
  }

  /** The real file of a module that has been resolved; null if there is none. */
  realPath(path: string): string | null {
    return this.realPaths.get(path) ?? null;
  }

  /** Whether the user has replaced a specifier for this importer. */
  isReplaced(specifier: string, importer: string): boolean {
    const file = this.replacements.get(specifier);
    return file !== undefined && file !== this.realPath(importer);
  }

  /** Whether a module is the user's replacement for a package. Node never loads it, so its rules do not apply. */
  isReplacement(path: string): boolean {
    return [...this.replacements.values()].includes(this.realPath(path) ?? '');
  }

  /** Resolves a specifier, with caching. `importer` is a simulated path, and need not exist. With `isStrict`, only Node's own rules apply. */
  resolve(specifier: string, importer: string, condition: Condition, isStrict = false): Resolved {
    const cache = this.resolved[isStrict ? (`strict ${condition}` as const) : condition];
    let known = cache.get(importer);
    if (known === undefined) cache.set(importer, (known = new Map<string, Resolved>()));
    let result = known.get(specifier);
    if (result === undefined)
      known.set(specifier, (result = this.lookUp(toHostSpecifier(specifier), importer, condition, isStrict)));
    return result;
  }

  /** The text of a real file that is not compiled here, such as JSON. */
  text(path: string): string {
    let text = this.texts.get(path);
    if (text === undefined) {
      text = this.read(path);
      this.texts.set(path, text);
      this.hashes.set(path, sha1(text));
    }
    return text;
  }

  /** Returns the compiled module for the real file behind a simulated path. @throws {CompileError} */
  compileFile(path: string): CompiledModule {
    if (this.measureLate !== null) {
      // The digest needs the module without probes.
      this.compiledFile(path);
      this.measureLate(path);
    }
    return this.compiledFile(path);
  }

  private compiledFile(path: string): CompiledModule {
    let module = this.compiledFiles.get(path);
    if (module === undefined) {
      const text = this.read(path);
      const probed = this.instrumented.get(path)?.code;
      module = outsideProgram(() => compileCached(this.moduleText(path, probed ?? text), this.cache));
      this.compiledFiles.set(path, module);
      if (probed === undefined) this.hashes.set(path, module.hash);
      if (this.isOwn(path)) this.ownTexts.set(path, text);
      else this.packageModules.add(path);
      this.hasAssertions ||= text.includes('lockstep/assert');
    }
    this.latest.set(path, module);
    return module;
  }

  /**
   * Compiles source text that a program has written to disk or passed directly. `isModule` stands for
   * `"type": "module"` in its folder; if it is undefined, the real project decides.
   *
   * @throws {CompileError}
   */
  compileText(path: string, text: string, isModule?: boolean): CompiledModule {
    // A `require` hook has passed the file's text on unchanged.
    if (this.texts.get(path) === text) return this.compileFile(path);
    const key = `${path} ${isModule}\n${text}`;
    const module =
      this.compiledTexts.get(key) ??
      outsideProgram(() => compileUncached(this.moduleText(path, text, isModule)));
    if (this.compiledTexts.size >= MAX_TEXTS) this.compiledTexts.clear();
    this.compiledTexts.set(key, module);
    this.latest.set(path, module);
    return module;
  }

  /**
   * Returns the module that was last compiled for this path, for mapping its stack frames; null if there is
   * none.
   */
  compiledAt(path: string): CompiledModule | null {
    return this.latest.get(path) ?? null;
  }

  /**
   * Stops compiling TypeScript to CommonJS, and discards the compiled files. The scan before any run calls
   * it.
   */
  keepEsModules(): void {
    this.allowsCommonJs = false;
    this.compiledFiles.clear();
  }

  /**
   * Adds probes to the project's own modules and those of the named packages, now or when a run loads them. Their digest
   * stays the same.
   *
   * @throws {ProgramError} if a named package is not loaded
   */
  measure(meter: CodeMeter, named: readonly string[]): void {
    this.probes = meter.probes;
    const loaded = new Set<string>();
    const measure = (path: string): void => {
      const file = this.realPath(path) ?? path;
      const name = this.isOwn(path) ? null : packageOf(file);
      if (name !== null) {
        loaded.add(name);
        meter.addPackage?.(name, named.includes(name));
        if (!named.includes(name)) return;
      }
      const instrumented = meter.instrument(file, this.ownTexts.get(path) ?? this.read(path));
      if (instrumented === null || this.instrumented.has(path)) return;
      this.instrumented.set(path, instrumented);
      this.compiledFiles.delete(path);
    };
    const early = new Set([...this.ownTexts.keys(), ...this.packageModules].sort());
    for (const path of early) measure(path);
    this.measureLate = (path) => void (early.has(path) || outsideProgram(() => measure(path)));
    const unknown = named.find((name) => !loaded.has(name));
    if (unknown === undefined) return;
    const found = `the option coverage names ${unknown}, but the program loads no such package from node_modules in a run without faults`;
    throw new ProgramError(`${found}; it loads: ${[...loaded].join(', ') || 'none'}`, null);
  }

  private isOwn(path: string): boolean {
    const file = this.realPath(path);
    return file === null ? !path.includes('/node_modules/') : this.layout.isOwn(file);
  }

  /** Reads the real file of a module that has been resolved. */
  read(path: string): string {
    const file = this.realPath(path) ?? '';
    if (file.endsWith('.json') && this.isOwn(path)) this.files.recordOpen(path);
    return this.patched.get(file) ?? readFileSync(file, 'utf8');
  }

  private lookUp(specifier: string, importer: string, condition: Condition, isStrict: boolean): Resolved {
    if (this.isReplaced(specifier, importer)) return this.add(this.replacements.get(specifier) ?? '');
    const { layout } = this;
    const real = this.realPath(importer);
    const from = real ?? this.realImporterFor(importer);
    const isOwn = this.isOwn(importer);
    const isPath = isRelative(specifier) || specifier.startsWith('/');
    const slash = specifier.endsWith('/') ? '/' : '';
    const onMachine = isPath ? layout.candidates(posix.resolve(posix.dirname(importer), specifier)) : [];
    const names = [
      ...(!(isPath || isAbsolute(specifier)) || (real !== null && isRelative(specifier)) ? [specifier] : []),
      ...onMachine.map((each) => each + slash),
      // Generated code may name a real file by its absolute path.
      ...(isOwn && isAbsolute(specifier) && /\.[cm]?[jt]sx?$/.test(specifier) ? [specifier] : []),
    ];
    for (const name of names) {
      const found = isStrict
        ? this.resolver.resolveStrictly(from, name, condition)
        : this.resolver.resolve(from, name, condition, isOwn);
      if (typeof found === 'string') return found.startsWith('node:') ? found : this.add(found);
      if (found !== null) return { ...found, message: this.withMachinePaths(found.message) };
    }
    return null;
  }

  /**
   * Returns a real path to use as the importer when resolving packages from a simulated path that has no real
   * module.
   */
  private realImporterFor(path: string): string {
    const candidates = ancestorsOf(posix.dirname(path), posix).flatMap((folder) =>
      this.layout.candidates(folder),
    );
    return join(candidates.find((each) => existsSync(each)) ?? this.layout.root, 'index.js');
  }

  private withMachinePaths(message: string): string {
    return message.replace(new RegExp(`(?<=[ "])${REAL_ROOT}[^\\s")]+`, 'g'), (file) =>
      existsSync(file) ? this.layout.machinePath(file) : file,
    );
  }

  private moduleText(path: string, text: string, isModule?: boolean): ModuleText {
    const file = this.realPath(path);
    const settings = this.settingsFor(path, file ?? this.realImporterFor(path), isModule);
    const debugComment = file === null ? undefined : debugCommentFor(file, text);
    const inlined = inlineTypeAliases(path, text, settings.compilerOptions, this.types);
    return { path, text: inlined, settings, ...(debugComment && { debugComment }) };
  }

  private settingsFor(
    path: string,
    file: string,
    isModuleFolder = this.resolver.isModuleFolder(dirname(file)),
  ): TransformSettings {
    const extension = extname(path);
    const isTyped = TYPESCRIPT_FILE.test(path);
    const language: Language =
      extension === '.jsx' ? 'jsx' : extension === '.tsx' ? 'tsx' : isTyped ? 'ts' : 'js';
    const isCommonJs = /^\.c[jt]s$/.test(extension);
    const isModule = /^\.m[jt]s$/.test(extension) || (isModuleFolder && /^(?:\.[jt]sx?)?$/.test(extension));
    const isOwn = this.isOwn(path);
    const configured = language !== 'js' && isOwn ? this.resolver.compilerOptions(file) : {};
    // Node cannot strip a file with legacy decorators or JSX, so such a project must have another compiler.
    const mayBeStripped =
      this.mode.isStrict && language === 'ts' && configured.experimentalDecorators !== true;
    const isStripped = mayBeStripped && this.mode.stripsTypes;
    const compilerOptions = isStripped ? TYPE_STRIPPING : configured;
    const isStrict = this.mode.isStrict && (language === 'js' || isStripped) && !this.isReplacement(path);
    const { module = '', emitDecoratorMetadata = false } = compilerOptions;
    const targetsCommonJs = module === '' ? emitDecoratorMetadata : /^(?:commonjs|node)/i.test(module);
    const emitsCommonJs = isTyped && !isModule && (isCommonJs || targetsCommonJs) && this.allowsCommonJs;
    return {
      language,
      type: isModule ? 'module' : 'detect',
      emitsCommonJs,
      isOwn,
      isStrict,
      mayBeStripped: mayBeStripped && !this.isReplacement(path),
      compilerOptions,
    };
  }
}
