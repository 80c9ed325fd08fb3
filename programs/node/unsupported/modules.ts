import { refusing, refusingAll } from './unsupported.ts';

interface Unsupported {
  /** What to do instead. */
  readonly remedy: string;
  /** What can be used all the same, because libraries do when they are loaded. */
  readonly kept?: () => object;
  /** What it has, where loading the real one is not free of effects. */
  readonly names?: readonly string[];
}

const TEST = 'Test files run outside the simulation: the program is what a test runs.';

/** Modules of Node that programs can import, but not use. */
const UNSUPPORTED: Readonly<Record<string, Unsupported>> = {
  inspector: {
    remedy: 'Debug the command itself: node --inspect-brk.',
    kept: () => ({ url: () => undefined }),
  },
  repl: { remedy: 'Give the program its input as requests.', names: ['start', 'REPLServer'] },
  test: {
    remedy: TEST,
    names: ['test', 'it', 'describe', 'suite', 'before', 'after', 'beforeEach', 'afterEach', 'run'],
  },
  trace_events: { remedy: 'Use the trace of the run: --trace.', names: ['createTracing'] },
  wasi: { remedy: 'Use WebAssembly without WASI.', names: ['WASI'] },
};

/** What programs do instead of using a module, by its name. */
export function remedies(): readonly (readonly [module: string, remedy: string])[] {
  return Object.entries(UNSUPPORTED).map(([name, { remedy: hint }]) => [name, hint]);
}

const OTHER = 'Use one of the modules that docs/compatibility.md lists.';

/** A module of Node that is not simulated, as programs see it; null if Node has none of this name. */
export function unsupportedModule(name: string): object | null {
  const { remedy: hint, kept, names } = UNSUPPORTED[name] ?? { remedy: OTHER };
  if (names !== undefined)
    return Object.fromEntries(names.map((each) => [each, refusing(`${name}.${each}`, hint)]));
  const real = process.getBuiltinModule(`node:${name}`);
  return real === undefined ? null : refusingAll(name, real, hint, kept?.());
}
