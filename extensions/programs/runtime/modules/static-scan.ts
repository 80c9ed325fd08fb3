import { existsSync, readFileSync, readdirSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { ProgramError } from '../../../../platform/programs/program-error.ts';
import type { CompiledModule } from './compile/compile-module.ts';
import { sha1 } from './compile/transform-cache.ts';
import type { Dependency } from './compile/transformed-module.ts';
import { CompileError } from './compile/transpile.ts';
import { packageRootOf } from './project-layout.ts';
import type { ProjectModules } from './project-modules.ts';
import { originalPosition, loadSourceMap } from './source-maps.ts';

const SCRIPT = /\.(?:[cm]?[jt]s|[jt]sx)$|\/[^./]+$/;

/** Matches the source files that a computed specifier might load: all but tests and type declarations. */
const LOADABLE = /^(?!.*\.(?:test|spec|d)\.).*\.[cm]?[jt]sx?$/;
const SKIPPED_FOLDERS = /^(?:node_modules|dist|build|coverage|reports|\..*)$/;
/** With more files and folders than this, `coverFolder` adds none of them. */
const MAX_LOADABLE_FILES = 500;

/**
 * Compiles, before any run, the project's own files that are reachable from the entry files through literal
 * specifiers. A syntax error or missing import is thus reported with its position. Installed packages are
 * compiled when they are loaded.
 *
 * Returns a hash, by simulated path, of each file that the code digest covers in addition to the compiled
 * modules.
 *
 * @throws {ProgramError}
 */
export function scanProject(
  modules: ProjectModules,
  entries: readonly string[],
  isProvided: (specifier: string) => boolean,
): ReadonlyMap<string, string> {
  const scan = new ProjectScan(modules, isProvided);
  for (const entry of entries) scan.visit(entry, true, true);
  if (!scan.requiresAsyncModule) return scan.covered;
  modules.keepEsModules();
  return scanProject(modules, entries, isProvided);
}

class ProjectScan {
  /** The result of {@link scanProject}. To cover a file is to hash it for the digest without compiling it. */
  readonly covered = new Map<string, string>();
  private hasAsyncModule = false;
  private hasTranspiledImports = false;
  /** Simulated paths. Each is scanned once, with the `isNeeded` of its first visit. */
  private readonly visited = new Set<string>();
  /** The real folders that `coverFolder` has been called with. */
  private readonly listed = new Set<string>();
  private readonly modules: ProjectModules;
  private readonly isProvided: (specifier: string) => boolean;

  constructor(modules: ProjectModules, isProvided: (specifier: string) => boolean) {
    this.modules = modules;
    this.isProvided = isProvided;
  }

  /**
   * Whether the project has both a top-level `await` and TypeScript that was compiled to CommonJS, which
   * could not import such a module.
   */
  get requiresAsyncModule(): boolean {
    return this.hasAsyncModule && this.hasTranspiledImports;
  }

  /**
   * Scans a module and its dependencies. `isNeeded` is true if every start loads the module; otherwise its
   * errors are deferred until the program loads it.
   */
  visit(path: string, isNeeded: boolean, isEntry = false): void {
    const file = this.modules.realPath(path) ?? '';
    if (this.visited.has(path) || path.startsWith('node:')) return;
    this.visited.add(path);
    if (!this.modules.layout.isOwn(file)) {
      this.cover(file);
      this.cover(join(packageRootOf(dirname(file)), 'package.json'));
      return;
    }
    if (!isEntry && !SCRIPT.test(path)) {
      this.cover(file);
      return;
    }
    const module = this.compile(path, file, isNeeded);
    if (module === null) return;
    this.hasAsyncModule ||= isNeeded && module.interface?.isAsync === true;
    this.hasTranspiledImports ||= module.format === 'commonjs' && (module.interface?.imports.length ?? 0) > 0;
    if (module.hasComputedDependencies) this.coverFolder(dirname(file));
    for (const dependency of module.dependencies) this.follow(path, module, dependency, isNeeded);
  }

  private compile(path: string, file: string, isNeeded: boolean): CompiledModule | null {
    try {
      return this.modules.compileFile(path);
    } catch (error) {
      if (!isNeeded) return null;
      const position = error instanceof CompileError ? { line: error.line, column: error.column } : {};
      throw new ProgramError((error as Error).message, { file, ...position });
    }
  }

  private follow(
    importer: string,
    module: CompiledModule,
    { specifier, kind, line, column }: Dependency,
    isNeeded: boolean,
  ): void {
    const { modules } = this;
    if (this.isProvided(specifier) && !modules.isReplaced(specifier, importer)) return;
    const isRequired = kind === 'require' || (kind === 'static-import' && module.format === 'commonjs');
    const found = modules.resolve(specifier, importer, isRequired ? 'require' : 'import');
    if (typeof found === 'string') this.visit(found, isNeeded && kind !== 'dynamic-import');
    else if (isNeeded && kind === 'static-import' && !/^(?:data|file):|[?#%]/.test(specifier)) {
      const file = modules.realPath(importer) ?? '';
      const map = module.sourceMap === null ? null : loadSourceMap(file, '', module.sourceMap);
      const position = (map && originalPosition(map, line, column)) ?? { file, line, column };
      throw new ProgramError(
        `Could not resolve "${specifier}"${found === null ? '' : `: ${found.message}`}`,
        position,
      );
    }
  }

  private cover(file: string): void {
    const path = existsSync(file) ? this.modules.layout.machinePath(file) : null;
    if (path !== null && !this.covered.has(path)) this.covered.set(path, sha1(readFileSync(file, 'latin1')));
  }

  /**
   * Adds all loadable files below a folder to the digest. Plugins and the like may be loaded in only a few
   * runs, and the digest must not depend on the seed.
   */
  private coverFolder(first: string): void {
    if (this.listed.has(first)) return;
    this.listed.add(first);
    const folders = [first];
    const files: string[] = [];
    for (const folder of folders) {
      for (const entry of readdirSync(folder, { withFileTypes: true })) {
        if (entry.isDirectory() && !SKIPPED_FOLDERS.test(entry.name)) folders.push(join(folder, entry.name));
        else if (entry.isFile() && LOADABLE.test(entry.name)) files.push(join(folder, entry.name));
      }
      if (files.length + folders.length > MAX_LOADABLE_FILES) return;
    }
    for (const file of files) this.cover(file);
  }
}
