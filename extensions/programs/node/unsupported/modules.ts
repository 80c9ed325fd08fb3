import { unsupportedFunction, withUnsupportedStubs } from './unsupported.ts';

interface UnsupportedModule {
  /** A hint that tells the user what to use instead. */
  readonly hint: string;
  /** Exports that still work, because libraries use them while loading. */
  readonly kept?: () => object;
  /** Whether the module itself is a function. */
  readonly isCallable?: true;
  /** The export names, where loading the real module has side effects. */
  readonly names?: readonly string[];
}

const TEST_HINT = 'Test files run outside the simulation: the program is what a test runs.';

/** Modules of Node that programs can import, but not use. */
const UNSUPPORTED: Readonly<Record<string, UnsupportedModule>> = {
  inspector: {
    hint: 'Debug the command itself: node --inspect-brk.',
    kept: () => ({ url: () => undefined }),
  },
  repl: { hint: 'Give the program its input as requests.', names: ['start', 'REPLServer'] },
  sea: { hint: 'Start the program from its files.', kept: () => ({ isSea: () => false }) },
  test: {
    hint: TEST_HINT,
    isCallable: true,
    names: ['test', 'it', 'describe', 'suite', 'before', 'after', 'beforeEach', 'afterEach', 'run'],
  },
  trace_events: { hint: 'Use the trace of the run: --trace.', names: ['createTracing'] },
  wasi: { hint: 'Use WebAssembly without WASI.', names: ['WASI'] },
};

/** The hint for each unsupported module. */
export function unsupportedModuleHints(): readonly (readonly [module: string, hint: string])[] {
  return Object.entries(UNSUPPORTED).map(([name, { hint }]) => [name, hint]);
}

const DEFAULT_HINT = 'Use one of the modules that docs/reference/node-api.md lists.';

/**
 * Returns the stub that programs get for a Node module that is not simulated, or null if Node has no module
 * of this name.
 */
export function unsupportedModule(name: string): object | null {
  const { hint, kept, names, isCallable } = UNSUPPORTED[name] ?? { hint: DEFAULT_HINT };
  if (names !== undefined)
    return Object.assign(
      isCallable ? unsupportedFunction(`node:${name}`, hint) : {},
      Object.fromEntries(names.map((each) => [each, unsupportedFunction(`${name}.${each}`, hint)])),
    );
  const real = process.getBuiltinModule(`node:${name}`);
  return real === undefined ? null : withUnsupportedStubs(name, real, hint, kept?.());
}
