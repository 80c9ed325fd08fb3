import { simulatedEval } from '../../node/globals/generated-code.ts';
import { expectBuiltinChanges } from '../isolation/builtin-changes.ts';
import { program } from '../current.ts';
import type { Linkage } from './es-modules.ts';
import { rewriteGeneratedCode } from './rewrite-generated-code.ts';

/** The object that rewritten code accesses as `lockstep_module`. `compile/` generates the calls. */
export interface ModuleContext extends Partial<Linkage> {
  readonly import: (specifier: unknown) => Promise<unknown>;
  readonly meta?: object;
  /** Loads an import entry of TypeScript that is compiled to CommonJS. */
  readonly require?: (index: number) => unknown;
  /** For `this` in a function that is not strict. */
  readonly self: (value: unknown) => unknown;
  /** For `eval`, other than in a direct call. */
  readonly eval: (code: unknown) => unknown;
  /** For the argument of a direct `eval`. */
  readonly evalCode: (code: unknown) => unknown;
  /** For a global whose properties are about to be written. */
  readonly written: (value: unknown) => unknown;
  readonly nameDefault: (declared: object) => void;
}

const self = (value: unknown): unknown => (value === globalThis ? program().global : value);

const evalCode = (code: unknown): unknown => (typeof code === 'string' ? rewriteGeneratedCode(code) : code);

function written(value: unknown): unknown {
  expectBuiltinChanges();
  return value;
}

function nameDefault(declared: object): void {
  Object.defineProperty(declared, 'name', { value: 'default' });
}

/** `own`: the members that differ between modules. */
export function moduleContext(
  own: Pick<ModuleContext, 'import' | 'meta' | 'require' | keyof Linkage>,
): ModuleContext {
  return { self, eval: simulatedEval, evalCode, written, nameDefault, ...own };
}
