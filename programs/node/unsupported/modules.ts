import { unsupportedFunction, withUnsupportedStubs } from './unsupported.ts';

interface Unsupported {
  /** A hint for the alternative. */
  readonly remedy: string;
  /** Exports that still work, because libraries use them while loading. */
  readonly kept?: () => object;
  /** The export names, where loading the real module has side effects. */
  readonly names?: readonly string[];
}

const TEST_HINT = 'Test files run outside the simulation: the program is what a test runs.';

/** Modules of Node that programs can import, but not use. */
const UNSUPPORTED: Readonly<Record<string, Unsupported>> = {
  inspector: {
    remedy: 'Debug the command itself: node --inspect-brk.',
    kept: () => ({ url: () => undefined }),
  },
  repl: { remedy: 'Give the program its input as requests.', names: ['start', 'REPLServer'] },
  test: {
    remedy: TEST_HINT,
    names: ['test', 'it', 'describe', 'suite', 'before', 'after', 'beforeEach', 'afterEach', 'run'],
  },
  trace_events: { remedy: 'Use the trace of the run: --trace.', names: ['createTracing'] },
  wasi: { remedy: 'Use WebAssembly without WASI.', names: ['WASI'] },
};

/** The hint for each unsupported module. */
export function remedies(): readonly (readonly [module: string, remedy: string])[] {
  return Object.entries(UNSUPPORTED).map(([name, { remedy: hint }]) => [name, hint]);
}

const DEFAULT_HINT = 'Use one of the modules that docs/compatibility.md lists.';

/** A module of Node that is not simulated, as programs see it; null if Node has none of this name. */
export function unsupportedModule(name: string): object | null {
  const { remedy: hint, kept, names } = UNSUPPORTED[name] ?? { remedy: DEFAULT_HINT };
  if (names !== undefined)
    return Object.fromEntries(names.map((each) => [each, unsupportedFunction(`${name}.${each}`, hint)]));
  const real = process.getBuiltinModule(`node:${name}`);
  return real === undefined ? null : withUnsupportedStubs(name, real, hint, kept?.());
}
