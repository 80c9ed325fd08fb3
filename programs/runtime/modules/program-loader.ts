import type { ModuleClass } from './module-class.ts';
import type { ProjectModules } from './project-modules.ts';

/** The entry module of a process or thread. */
export interface Entry {
  /** On the machine. */
  readonly path: string;
  /** Its code, where no file has it. */
  readonly text?: string;
}

/** What Node's simulated modules use of the loader of their program. */
export interface ProgramLoader {
  /** `node:module`. */
  readonly Module: ModuleClass;
  readonly project: ProjectModules;
  /** `createRequire`. */
  requireAt(from: unknown): (id: unknown) => unknown;
  /** The module whose top level is running, and those through which it was reached. Empty if none is running. */
  importers(): readonly string[];
  /** The real file or folder behind a machine path; null if there is none. */
  realPath(path: string): string | null;
  /** The context of code that `eval` or `new Function` makes now. */
  generatedContext(): object;
  /** The program's current values of these globals. */
  valuesOf(globals: readonly string[]): readonly unknown[];
}
