/** The one name that transformed code needs besides globals. See `ModuleContext`. */
export const CONTEXT = 'lockstep_module';

/** One binding that an `import` or `export … from` statement creates. */
export interface ImportEntry {
  readonly specifier: string;
  /** `names`: an object with just these exports; `namespace`: `* as ns`; `star`: `export *`. */
  readonly kind: 'names' | 'namespace' | 'star';
  /** Either `default` alone, or other names. */
  readonly names: readonly string[];
}

/** What the `import` and `export` statements of a module declare. */
export interface ModuleInterface {
  readonly imports: readonly ImportEntry[];
  /** In the order of the getters that the module passes to `define`. */
  readonly exports: readonly string[];
  /** Whether it has a top-level `await`. */
  readonly isAsync: boolean;
  /** Statements on one line that run before the module's code. */
  readonly prelude: string;
}

/** A module that a file names with a string literal. */
export interface Dependency {
  readonly specifier: string;
  readonly kind: 'static-import' | 'dynamic-import' | 'require';
  /** 1-based, in the code before it was rewritten. */
  readonly line: number;
  readonly column: number;
}

/** The edits that moved columns, in order. Each has a 0-based line, the column in the new text, and its new and old length. */
export type ColumnShifts = readonly (readonly [
  line: number,
  column: number,
  length: number,
  oldLength: number,
])[];

/** A source file as the body of a function. Plain data: it is cached on disk. */
export interface TransformedModule {
  /** `commonjs` with an `interface`: TypeScript whose `import` statements mean `require`. */
  readonly format: 'commonjs' | 'module';
  /** Null: the source text needs no change. */
  readonly code: string | null;
  readonly interface: ModuleInterface | null;
  /** The globals that the text mentions; null: it may use any, through `eval`. */
  readonly globals: readonly string[] | null;
  /** Complete only for the project's own files. */
  readonly dependencies: readonly Dependency[];
  readonly hasComputedDependencies: boolean;
  /** False only if evaluating it is unlikely to change a built-in object. */
  readonly mayChangeBuiltins: boolean;
  /** Whether it may be in sloppy mode, and so assign to undeclared names. */
  readonly isSloppy: boolean;
  readonly shifts: ColumnShifts;
  /** From the code before it was rewritten to the source, as JSON; null: they are the same. */
  readonly sourceMap: string | null;
}
