import { defineConstructor } from '../../runtime/patches/constructor-property.ts';
import { program } from '../../runtime/current.ts';
import { unsupported } from '../unsupported/unsupported.ts';

const RealFunction = Function;

/** What code made from text is wrapped in: `function`, `async function` … */
type Kind = string;

const SLOPPY = 'Write the code without `with`, or without `this`.';

/**
 * A function made from text, as `new Function` does. Its free names are the program's globals, and not those of the process that
 * simulates it.
 */
function made(kind: Kind, given: readonly string[], callee: () => unknown): unknown {
  const { scope } = program();
  const parameters = given.slice(0, -1).map(String).join(',');
  const body = String(given.at(-1) ?? '');
  const text = `return ${kind} anonymous(${parameters}\n) {\n${body}\n}`;
  const usesThis = /\bthis\b/.test(text);
  const compiled = (strict: string): unknown =>
    Reflect.apply(
      // Not strict outside, where a parameter may be called eval.
      new RealFunction(...Object.keys(scope), `return (() => { ${strict} ${text} })()`),
      undefined,
      Object.values(scope),
    );
  let result;
  try {
    result = compiled("'use strict';");
  } catch (error) {
    // Templates use `with`. But code that is not strict gets the real global object as `this`.
    if (!(error instanceof SyntaxError)) throw error;
    result = compiled('');
    if (usesThis) return unsupported('code that is not strict', SLOPPY, callee);
  }
  return usesThis && kind === 'function'
    ? withGlobalThis(result as () => unknown, scope['globalThis'])
    : result;
}

/** `Function('return this')()` is an old way to the global object. */
function withGlobalThis(inner: () => unknown, global: unknown): unknown {
  return new Proxy(inner, {
    apply: (target, self, values) => Reflect.apply(target, self ?? global, values) as unknown,
  });
}

function constructorFor(real: FunctionConstructor, kind: Kind): FunctionConstructor {
  const simulated: FunctionConstructor = new Proxy(real, {
    apply: (_real, _self, given: string[]) => made(kind, given, simulated),
    construct(_real, given: string[], target) {
      const result = made(kind, given, simulated) as object;
      return target === simulated
        ? result
        : (Object.setPrototypeOf(result, target.prototype as object) as object);
    },
  });
  return simulated;
}

/** `Function`. */
export const SimulatedFunction = constructorFor(RealFunction, 'function');

function called(text: string): unknown {
  return Reflect.apply(SimulatedFunction(text), undefined, []) as unknown;
}

/** `eval`, as if it were called indirectly: the code sees the globals, and no local variables. */
export function simulatedEval(text: unknown): unknown {
  if (typeof text !== 'string') return text;
  try {
    return called(`return (${text}\n);`);
  } catch (error) {
    if (!(error instanceof SyntaxError)) throw error;
    return valueOf(text);
  }
}

const realEval = eval;

/** What the last of some statements gives. Only Node's own `eval` says it: the code finds that of the program in its place. */
function valueOf(text: string): unknown {
  const { scope } = program();
  const run = new RealFunction(
    ...Object.keys(scope),
    'lockstep_text',
    'lockstep_eval',
    `const lockstep_begin = () => { eval = lockstep_eval; };
    return (() => { 'use strict'; return eval(lockstep_text); })();`,
  );
  const given = { ...scope, eval: realEval };
  const whole = `lockstep_begin(); undefined;\n${text}`;
  return Reflect.apply(run, scope['globalThis'], [...Object.values(given), whole, simulatedEval]) as unknown;
}

const CONSTRUCTORS = [
  [function () {}, SimulatedFunction, 'function'],
  [async function () {}, null, 'async function'],
  [function* () {}, null, 'function*'],
  [async function* () {}, null, 'async function*'],
] as const;

let areGuarded = false;

/**
 * Every function leads to its constructor: `(() => {}).constructor`. From now on, a program finds its own there. Everything else
 * in the process finds the real one.
 */
export function guardConstructors(): void {
  if (areGuarded) return;
  areGuarded = true;
  for (const [example, own, kind] of CONSTRUCTORS) {
    const prototype = Object.getPrototypeOf(example) as object;
    const real = Reflect.get(prototype, 'constructor') as FunctionConstructor;
    const simulated = own ?? constructorFor(real, kind);
    defineConstructor(prototype, simulated, () => real);
  }
}
