import { simulatedEval } from '../../node/globals/generated-code.ts';
import { unsupportedFunction } from '../../node/unsupported/unsupported.ts';
import { expectBuiltinChanges } from '../isolation/builtin-changes.ts';
import { program } from '../current.ts';
import type { Linkage } from './es-modules.ts';
import { rewriteGeneratedCode } from './rewrite-generated-code.ts';

/**
 * The object that rewritten code accesses as `lockstep_module`. The code in `compile/` generates the calls to
 * it.
 */
export interface ModuleContext extends Partial<Linkage> {
  readonly import: (specifier: unknown, options?: unknown) => Promise<unknown>;
  readonly meta?: object;
  /** Loads the import entry with this index, for TypeScript that is compiled to CommonJS. */
  readonly require?: (index: number) => unknown;
  /**
   * Maps `this` in a non-strict function: the real global object becomes the program's, and other values are
   * unchanged.
   */
  readonly self: (value: unknown) => unknown;
  /** Replaces `eval` wherever it is not called directly. */
  readonly eval: (code: unknown) => unknown;
  /** Rewrites the code that is passed to a direct `eval`. */
  readonly evalCode: (code: unknown) => unknown;
  /** Returns such a function for a place that sees these imported names, each with its expression. */
  readonly evalCodeWith: (imported: readonly [string, string][]) => (code: unknown) => unknown;
  /** Announces that a property of a built-in global is about to be written, and returns that global. */
  readonly written: (value: unknown) => unknown;
  readonly nameDefault: (declared: object) => void;
  /** The probe of `--coverage`. */
  readonly hit?: (index: number) => void;
}

const self = (value: unknown): unknown => (value === globalThis ? program().global : value);

const evalCode = (code: unknown): unknown => (typeof code === 'string' ? rewriteGeneratedCode(code) : code);

const evalCodeWith: ModuleContext['evalCodeWith'] = (imported) => (code) =>
  typeof code === 'string' ? rewriteGeneratedCode(code, new Map(imported)) : code;

function written(value: unknown): unknown {
  expectBuiltinChanges();
  return value;
}

function nameDefault(declared: object): void {
  Object.defineProperty(declared, 'name', { value: 'default' });
}

const source = unsupportedFunction('import source', 'Read the file, and use WebAssembly.compile.');

/** Creates a module's context. `own` holds the members that differ between modules. */
export function moduleContext(
  own: Pick<ModuleContext, 'import' | 'meta' | 'require' | 'hit' | keyof Linkage>,
): ModuleContext {
  Object.assign(own.import, { source });
  return { self, eval: simulatedEval, evalCode, evalCodeWith, written, nameDefault, ...own };
}
