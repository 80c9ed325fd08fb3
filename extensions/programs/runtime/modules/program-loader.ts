import type { ModuleClass } from './module-class.ts';
import type { ProjectModules } from './project-modules.ts';

/** The entry module of a process or thread. */
export interface Entry {
  /** The module's path on the simulated machine. */
  readonly path: string;
  /** The module's source code, if it is given inline rather than as a file. */
  readonly text?: string;
}

/** The part of a program's module loader that the simulated Node modules use. */
export interface ProgramLoader {
  /** The program's `Module` class, which `node:module` exports. */
  readonly Module: ModuleClass;
  readonly project: ProjectModules;
  /** Records that the program has registered a TypeScript loader. */
  registerLoader(): void;
  /** Implements `module.createRequire`. */
  requireAt(from: unknown): (id: unknown) => unknown;
  /**
   * Returns the module whose top level is running, followed by its chain of importers. Empty if no top level
   * is running.
   */
  importers(): readonly string[];
  /** The real file or folder behind a machine path; null if there is none. */
  realPath(path: string): string | null;
  /** Returns the module context for code that `eval` or `new Function` is generating now. */
  generatedContext(): object;
  /** Returns the current values of the named global variables in the program's own global object. */
  valuesOf(globals: readonly string[]): readonly unknown[];
}
