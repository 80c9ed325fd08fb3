import { compileFunction } from 'node:vm';
import { outsideProgram, program } from '../../runtime/current.ts';
import { globalDeclarationsOf } from '../../runtime/modules/compile/global-declarations.ts';
import { allGlobalNames, globalsMentioned } from '../../runtime/modules/compile/global-names.ts';
import { CONTEXT } from '../../runtime/modules/compile/transformed-module.ts';
import { rewriteGeneratedCode } from '../../runtime/modules/rewrite-generated-code.ts';
import { defineConstructor } from '../../../../platform/locale/constructor-property.ts';

/** The keyword of a generated function: `function`, `async function` … */
type Kind = string;

type Compiled = (...values: unknown[]) => unknown;

/** The maximum size of the cache of compiled code. Libraries such as ajv generate the same code at each start. */
const MAX_COMPILED = 5000;
const compiled = new Map<string, { readonly globals: readonly string[]; readonly run: Compiled }>();

/** A name that the code of programs does not use. */
const HELPER = `${CONTEXT}script`;

/** Runs a function body whose free names are the program's globals, and not those of the process that simulates it. */
function runWithGlobals(body: string, ...args: unknown[]): unknown {
  let known = compiled.get(body);
  if (known === undefined) {
    if (compiled.size >= MAX_COMPILED) compiled.clear();
    const globals = /\beval\b/.test(body) ? allGlobalNames() : globalsMentioned(body);
    known = { globals, run: compileFunction(rewriteGeneratedCode(body), [CONTEXT, ...globals]) as Compiled };
    compiled.set(body, known);
  }
  const { loader, global } = program();
  const values = loader?.valuesOf(known.globals) ?? known.globals.map(() => undefined);
  return known.run.call(global, loader?.generatedContext(), ...values, ...args);
}

/** Compiles a function from strings, as `new Function` does. */
function compileGenerated(kind: Kind, given: readonly unknown[]): unknown {
  const parameters = given.slice(0, -1).map(String).join(',');
  const [body = ''] = given.slice(-1).map(String);
  return runWithGlobals(`return ${kind} anonymous(${parameters}\n) {\n${body}\n}`);
}

function constructorFor(real: FunctionConstructor, kind: Kind): FunctionConstructor {
  const simulated: FunctionConstructor = new Proxy(real, {
    apply: (_real, _self, given: unknown[]) => compileGenerated(kind, given),
    construct(_real, given: unknown[], target) {
      const result = compileGenerated(kind, given) as object;
      return target === simulated
        ? result
        : (Object.setPrototypeOf(result, target.prototype as object) as object);
    },
  });
  return simulated;
}

/** The `Function` constructor that programs see. The code that it compiles uses the program's globals. */
export const SimulatedFunction = constructorFor(Function, 'function');

/** Implements an indirect `eval`: the code sees the program's globals, and unless it is strict, its variables join them. */
export function simulatedEval(code: unknown): unknown {
  return runAsGlobal(code, 'eval');
}

/** Runs a script in the program's context, where all of its declarations become global. */
export function runScript(code: string): unknown {
  return runAsGlobal(code, 'script');
}

/**
 * The code runs in a direct `eval`, whose declarations are local. So a `with` statement diverts its variables to the global
 * object. The other declarations cannot be diverted, and the global object gets accessors for them.
 */
function runAsGlobal(code: unknown, kind: 'eval' | 'script'): unknown {
  const declared = typeof code === 'string' ? outsideProgram(() => globalDeclarationsOf(code)) : null;
  if (declared === null || (declared.isStrict && kind === 'eval'))
    return runWithGlobals('return eval(arguments[arguments.length - 1])', code);
  const { global } = program();
  const { variables, lexical, isStrict, start } = declared;
  const functions = isStrict ? '' : declared.functions.join();
  const scope = Object.create(null) as object;
  for (const name of isStrict ? [] : variables) {
    if (!(name in global)) Reflect.set(global, name, undefined);
    Object.defineProperty(scope, name, {
      get: () => Reflect.get(global, name) as unknown,
      set: (value: unknown) => void Reflect.set(global, name, value),
    });
  }
  const linked =
    kind === 'eval' ? [] : [...lexical.filter((name) => !(name in global)), ...(isStrict ? variables : [])];
  const links = linked.map(
    (name) =>
      `${HELPER}.link('${name}', () => ${name}, (${HELPER}) => { ${name} = ${HELPER}; }, ${!lexical.includes(name)});`,
  );
  const link = (
    name: string,
    get: () => unknown,
    set: (value: unknown) => void,
    enumerable: boolean,
  ): void => {
    // A variable that is declared again keeps its value.
    if (name in global && get() === undefined) set(Reflect.get(global, name));
    Object.defineProperty(global, name, { get, set, enumerable, configurable: true });
  };
  const text = String(code);
  const prologue = `;${links.join('')}void ([${functions}] = ${HELPER}.hoisted());`;
  return runWithGlobals(
    `const ${HELPER} = { ...arguments[arguments.length - 1], hoisted: () => [${functions}] };
    with (${HELPER}.scope) return eval(${HELPER}.code)`,
    { scope, link, code: text.slice(0, start) + prologue + text.slice(start) },
  );
}

const CONSTRUCTORS = [
  [function () {}, SimulatedFunction, 'function'],
  [async function () {}, null, 'async function'],
  [function* () {}, null, 'function*'],
  [async function* () {}, null, 'async function*'],
] as const;

let areGuarded = false;

/**
 * Patches the `constructor` property of all kinds of functions, as in `(() => {}).constructor`, so that programs get
 * the simulated constructor and all other code the real one.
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
