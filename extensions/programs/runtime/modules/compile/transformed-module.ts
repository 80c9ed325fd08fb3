import type { ColumnShifts } from '../../../../../platform/programs/code-meter.ts';
import type { NodeRejection } from './node-rejection.ts';

/**
 * The name of the variable through which transformed code reaches its `ModuleContext`. It is the only free
 * name besides globals.
 */
export const CONTEXT = 'lockstep_module';

/** One binding that an `import` or `export … from` statement creates. */
export interface ImportEntry {
  readonly specifier: string;
  /**
   * The form of the binding: `names` is an object with only the listed exports, `namespace` is `* as ns`, and
   * `star` is `export *`.
   */
  readonly kind: 'names' | 'namespace' | 'star';
  /** The imported names: either only `default`, or only other names. */
  readonly names: readonly string[];
  /** Set if the statement has attributes, such as `with { type: 'json' }`. */
  readonly hasAttributes?: true;
}

/** The imports and exports that a module declares. */
export interface ModuleInterface {
  readonly imports: readonly ImportEntry[];
  /** The exported names, in the order of the getters that the module passes to `define`. */
  readonly exports: readonly string[];
  /** Those of the exported names that the module does not declare, but imports. Absent if there are none. */
  readonly passedOn?: readonly string[];
  /** Whether the module has a top-level `await`. */
  readonly isAsync: boolean;
  /** Statements on one line that run before the module's code. */
  readonly prelude: string;
}

/** A module that a file names with a string literal. */
export interface Dependency {
  readonly specifier: string;
  readonly kind: 'static-import' | 'dynamic-import' | 'require';
  /** The 1-based line of the specifier, in the code before it was rewritten. */
  readonly line: number;
  readonly column: number;
}

/**
 * A source file, transformed into the body of a function. It is plain data, so that it can be cached on disk.
 */
export interface TransformedModule {
  /**
   * The module format. `commonjs` together with an `interface` means TypeScript whose `import` statements
   * compile to `require`.
   */
  readonly format: 'commonjs' | 'module';
  /** The transformed code, or null if the source text needs no change. */
  readonly code: string | null;
  readonly interface: ModuleInterface | null;
  /** The globals that the text mentions, or null if it may use any of them through `eval`. */
  readonly globals: readonly string[] | null;
  /**
   * The modules that the file imports by literal specifier. The list is complete only for the project's own
   * files.
   */
  readonly dependencies: readonly Dependency[];
  readonly hasComputedDependencies: boolean;
  /** Whether evaluating the module may change a built-in object. It is false only if that is unlikely. */
  readonly mayChangeBuiltins: boolean;
  /** Whether the code may be in sloppy mode, and can thus assign to undeclared names. */
  readonly isSloppy: boolean;
  /** Set if the file needs a TypeScript loader, which the command `node` has only if the program registers one. */
  readonly nodeRejection?: NodeRejection;
  readonly shifts: ColumnShifts;
  /**
   * The source map, as JSON, from the transpiled code (before rewriting) to the source; null if the two are
   * the same.
   */
  readonly sourceMap: string | null;
}
