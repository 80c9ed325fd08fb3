import { simulatedEval } from '../../node/globals/generated-code.ts';
import { expectBuiltinChanges } from '../isolation/builtin-changes.ts';
import { outsideProgram, program } from '../current.ts';
import { transformGenerated } from './compile/transform.ts';
import type { Linkage } from './es-modules.ts';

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

/** Libraries such as ajv generate the same code at each start. */
const MAX_GENERATED = 5000;
const generated = new Map<string, string>();

/** The code of `eval` or `new Function`, rewritten as that of a module is. */
export function rewriteGeneratedCode(code: string): string {
  let rewritten = generated.get(code);
  if (rewritten === undefined) {
    if (generated.size >= MAX_GENERATED) generated.clear();
    rewritten = outsideProgram(() => transformGenerated(code));
    generated.set(code, rewritten);
  }
  return rewritten;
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
