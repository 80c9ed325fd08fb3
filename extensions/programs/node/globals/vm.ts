import real from 'node:vm';
import type { Context, RunningCodeOptions } from 'node:vm';
import { program } from '../../runtime/current.ts';
import { runTimedScript } from '../../runtime/script-timeouts.ts';
import { unsupportedFunction, unsupported } from '../unsupported/unsupported.ts';
import { SimulatedFunction, runScript } from './generated-code.ts';

/** ECMAScript globals that access or depend on the real machine: contexts get the program's versions. */
const PROGRAM_GLOBALS = [
  'Atomics',
  'Date',
  'FinalizationRegistry',
  'Intl',
  'Math',
  'Temporal',
  'WeakRef',
  'WebAssembly',
];
/** A script that replaces a new context's locale-dependent methods with the simulator's patched versions. */
const LOCALE_DEPENDENT =
  'for (const [name, keys] of given) for (const key of keys) globalThis[name].prototype[key] = own[name].prototype[key]';
const LOCALE_VARIABLES = [
  ['Number', ['toLocaleString']],
  ['BigInt', ['toLocaleString']],
  ['String', ['localeCompare', 'toLocaleLowerCase', 'toLocaleUpperCase']],
];

/**
 * Implements `vm.createContext`. Code in the context sees the clock and the random numbers of the program's
 * machine.
 */
function createContext(given?: unknown, options?: object): Context {
  if (typeof given === 'object' && given !== null && real.isContext(given)) return given;
  const own = PROGRAM_GLOBALS.filter((name) => Object.hasOwn(Object(given) as object, name));
  // Without code generation, the context's own version refuses all work.
  if ((options as real.CreateContextOptions | undefined)?.codeGeneration?.wasm === false)
    own.push('WebAssembly');
  const context = (real.createContext as (...values: unknown[]) => Context)(
    given === undefined ? {} : given,
    options,
  );
  const scope = program().global;
  const global = real.runInContext('globalThis', context) as object;
  for (const name of PROGRAM_GLOBALS) {
    if (!(name in scope) || own.includes(name)) continue;
    const value: unknown = Reflect.get(scope, name);
    // An assignment reaches both the context's global and the program's object, which must not get new keys.
    Reflect.set(global, name, value);
    Reflect.deleteProperty(context, name);
    if (Reflect.get(global, name) !== value)
      Object.defineProperty(global, name, { value, writable: true, configurable: true });
  }
  const prepare = real.compileFunction(LOCALE_DEPENDENT, ['given', 'own'], { parsingContext: context });
  Reflect.apply(prepare, undefined, [LOCALE_VARIABLES, { Number, BigInt, String }]);
  return context;
}

/** Creates the context of `runInNewContext`, whose options include those of the context. */
function newContextFor(given: unknown, options: unknown): Context {
  const {
    contextName: name,
    contextOrigin: origin,
    contextCodeGeneration: codeGeneration,
    microtaskMode,
  } = Object(options) as real.RunningScriptInNewContextOptions;
  return createContext(given, { name, origin, codeGeneration, microtaskMode });
}

/**
 * The minimum `vm` timeout, in real milliseconds. Node measures timeouts on the real clock, so code that
 * terminates at all is assumed to do so within this time on any machine.
 */
const MIN_REAL_TIMEOUT_MS = 5000;

interface TimeoutOptions {
  readonly timeout?: number;
}

/** Runs code with an optional `timeout`. */
function runWithTimeout(options: unknown, run: (options: unknown) => unknown): unknown {
  const { timeout } = (typeof options === 'object' && options !== null ? options : {}) as TimeoutOptions;
  if (typeof timeout !== 'number' || !(timeout > 0)) return run(options);
  const realMs = Math.max(timeout, MIN_REAL_TIMEOUT_MS);
  try {
    return runTimedScript(realMs, () => run({ ...(options as object), timeout: realMs }));
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'ERR_SCRIPT_EXECUTION_TIMEOUT') throw error;
    program().kernel.spend(timeout * 1000);
    const message = `Script execution timed out after ${timeout}ms`;
    throw Object.assign(new Error(message), { code: 'ERR_SCRIPT_EXECUTION_TIMEOUT' });
  }
}

/** Ends the run if code that may call `import()` has its own function for that. */
function refuseImportHook(code: string, options: unknown): void {
  const { importModuleDynamically } = Object(options) as { readonly importModuleDynamically?: unknown };
  if (typeof importModuleDynamically === 'function' && /\bimport\s*\(/.test(code))
    unsupported(
      'the option importModuleDynamically of vm.Script',
      'Import the module outside the script.',
      refuseImportHook,
    );
}

/** An empty script, with which Node validates run options. */
const EMPTY_SCRIPT = new real.Script('0');

/** Simulates `vm.Script`, so that scripts run with the program's globals. */
class Script {
  readonly #script: real.Script;
  readonly #code: string;

  constructor(code: string, options?: object | string) {
    this.#script = new real.Script(code, options);
    this.#code = `${code}`;
    refuseImportHook(this.#code, options);
    // Copies the cached-data properties.
    Object.assign(this, this.#script);
  }

  runInThisContext(options?: unknown): unknown {
    if (options !== undefined) EMPTY_SCRIPT.runInThisContext(options as RunningCodeOptions);
    const { timeout } = Object(options) as TimeoutOptions;
    if (timeout === undefined) return runScript(this.#code);
    const scope = { run: () => runScript(this.#code) };
    return runWithTimeout({ timeout }, (given) =>
      real.runInNewContext('run()', scope, given as RunningCodeOptions),
    );
  }

  runInContext(context: Context, options?: RunningCodeOptions): unknown {
    return runWithTimeout(options, (given) =>
      this.#script.runInContext(context, given as RunningCodeOptions),
    );
  }

  runInNewContext(given?: object, options?: RunningCodeOptions): unknown {
    return this.runInContext(newContextFor(given, options), options);
  }

  createCachedData(): Buffer {
    return this.#script.createCachedData();
  }
}

function compileFunction(
  code: string,
  parameters: readonly string[] = [],
  options: real.CompileFunctionOptions = {},
): unknown {
  if ((options.contextExtensions ?? []).length > 0)
    return unsupported(
      'vm.compileFunction with contextExtensions',
      'Give the values as parameters.',
      compileFunction,
    );
  // Node throws for a syntax error.
  const compiled = real.compileFunction(code, parameters, options);
  return options.parsingContext === undefined ? SimulatedFunction(...parameters, code) : compiled;
}

const MEMORY_HINT = 'Measure the real program, outside the simulation.';

/** The exports of the simulated `node:vm`. */
export const vm = {
  Script,
  compileFunction,
  constants: Reflect.get(real, 'constants') as unknown,
  createContext,
  createScript: (code: string, options?: object): Script => new Script(code, options),
  isContext: real.isContext,
  measureMemory: unsupportedFunction('vm.measureMemory', MEMORY_HINT),
  runInContext: (code: string, context: Context, options?: RunningCodeOptions | string): unknown =>
    runWithTimeout(options, (given) => real.runInContext(code, context, given as RunningCodeOptions)),
  runInNewContext: (code: string, given?: object, options?: RunningCodeOptions | string): unknown =>
    runWithTimeout(options, (all) =>
      real.runInContext(code, newContextFor(given, options), all as RunningCodeOptions),
    ),
  runInThisContext: (code: string, options?: RunningCodeOptions | string): unknown =>
    new Script(code, options).runInThisContext(typeof options === 'string' ? undefined : options),
};
