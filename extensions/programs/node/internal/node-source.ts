import buffer from 'node:buffer';
import { addAbortListener } from 'node:events';
import util from 'node:util';
import { compileFunction } from 'node:vm';
import { program } from '../../runtime/current.ts';
import { deprecate } from './deprecation.ts';
import { unsupported } from '../unsupported/unsupported.ts';

/*
 * Node embeds the source of its own JavaScript. Some features, such as `fs.glob` and `WebSocket`, only compute on top of
 * public modules. Evaluating their source again over a program's simulated modules gives exactly the behaviour of the
 * running Node.
 */

/** Returns one of a program's built-in modules. */
export type Require = (name: string) => unknown;

type Variables = Readonly<Record<string, unknown>>;
type Body = (...values: unknown[]) => void;

const CHANGED_HINT = `Node ${process.version} implements it in a way that this version of Lockstep does not know. Update Lockstep.`;

let sources: Readonly<Record<string, string | undefined>> | undefined;
const bodies = new Map<string, Body>();

/** Returns the source of one of Node's modules, or undefined if the running Node has no such module. */
export function nodeSource(id: string): string | undefined {
  sources ??= (Reflect.get(process, 'binding') as (name: string) => typeof sources).call(process, 'natives');
  return sources?.[id];
}

/** Runs one of Node's modules with these variables, whose names must be the same each time. Returns its exports. */
function evaluate(id: string, variables: Variables): unknown {
  let body = bodies.get(id);
  if (body === undefined) {
    const source = nodeSource(id) ?? unsupported(`Node's module ${id}`, CHANGED_HINT, evaluate);
    body = compileFunction(source, ['module', 'exports', ...Object.keys(variables)], {
      filename: `node:${id}`,
    }) as Body;
    bodies.set(id, body);
  }
  const module = { exports: {} };
  body(module, module.exports, ...Object.values(variables));
  return module.exports;
}

/** Node's copies of the built-in functions, which its modules use instead of those that a program can change. */
const primordials = {};

/** Copies the built-in functions for Node's modules. Call it before a program can have changed them. */
export function capturePrimordials(): void {
  if (!('uncurryThis' in primordials)) evaluate('internal/per_context/primordials', { primordials });
}

/** Node's internal modules that keep no state and reach nothing outside the process. All programs share them. */
const SHARED = new Set([
  'internal/assert',
  'internal/deps/minimatch/index',
  'internal/errors',
  'internal/util/wrapped_function',
  'internal/validators',
]);

/** What the evaluated modules need of Node's other internal modules. */
const SUBSTITUTES: Variables = {
  'internal/events/abort_listener': { addAbortListener },
  'internal/timers': { TIMEOUT_MAX: 2 ** 31 - 1 },
  'internal/util': {
    assertCrypto() {},
    assignFunctionName: (value: string, named: object) => Object.defineProperty(named, 'name', { value }),
    customInspectSymbol: util.inspect.custom,
    deprecate,
    deprecateProperty(key: string, message: string, code: string) {
      const warn = deprecate(() => {}, message, code);
      return (options: object) => void (key in options && warn());
    },
    isMacOS: false,
    isWindows: false,
    kEmptyObject: Object.freeze(Object.create(null) as object),
    normalizeEncoding: (name: string) => (buffer.Buffer.isEncoding(name) ? name : undefined),
    promisify: util.promisify,
    sleep: (ms: number) => program().kernel.spend(ms * 1000),
  },
  'internal/util/debuglog': { debuglog: () => Object.assign(() => {}, { enabled: false }) },
  'internal/util/inspect': util,
  'internal/util/types': util.types,
  'internal/v8/startup_snapshot': { namespace: { isBuildingSnapshot: () => false } },
};

/** What the evaluated modules need of Node's native code. */
const BINDINGS: Variables = {
  constants: { os: { signals: {} } },
  timers: { getLibuvNow: () => Math.floor(program().kernel.now / 1000) },
  util: { privateSymbols: {}, markPromiseAsHandled: Reflect.get(util, 'markPromiseAsHandled') as unknown },
};

function internalBinding(name: string): unknown {
  return BINDINGS[name] ?? unsupported(`Node's binding ${name}`, CHANGED_HINT, internalBinding);
}

const shared = new Map<string, unknown>();

function requireInternal(id: string): unknown {
  if (!SHARED.has(id))
    return SUBSTITUTES[id] ?? unsupported(`Node's module ${id}`, CHANGED_HINT, requireInternal);
  if (!shared.has(id)) {
    const linux = { platform: 'linux', env: {}, versions: process.versions };
    shared.set(id, evaluate(id, { require: requireInternal, process: linux, internalBinding, primordials }));
  }
  return shared.get(id);
}

/** What one of Node's modules gets besides the program's built-in modules and `process`. */
interface Surroundings {
  /** Substitutes for internal modules, by id. */
  readonly modules?: Variables;
  /** The globals that the module must not take from the simulator. */
  readonly globals?: Variables;
  /** Substitutes for native code, by the name of the binding. */
  readonly bindings?: Variables;
}

/** Evaluates one of Node's internal modules for the current program, and returns its exports. */
export function nodeModule(
  id: string,
  require: Require,
  { modules = {}, globals = {}, bindings = {} }: Surroundings = {},
): unknown {
  capturePrimordials();
  return evaluate(id, {
    ...globals,
    require: (name: string) =>
      modules[name] ?? (name.startsWith('internal/') ? requireInternal(name) : require(name)),
    process: program().process,
    internalBinding: (name: string) => bindings[name] ?? internalBinding(name),
    primordials,
  });
}

/** A function or class that is loaded when it is first used. Neither its presence nor its descriptors load it. */
export function loadedOnUse(name: string, load: () => unknown): object {
  let loaded: Body | undefined;
  const real = (): Body => (loaded ??= load() as Body);
  const placeholder = Object.defineProperty(function () {}, 'name', { value: name });
  const lazy: object = new Proxy(placeholder, {
    apply: (_target, self, given) => Reflect.apply(real(), self, given) as unknown,
    construct: (_target, given, type) =>
      Reflect.construct(real(), given, type === lazy ? real() : type) as object,
    get: (target, key, receiver) =>
      Reflect.get(key !== 'prototype' && key in target ? target : real(), key, receiver) as unknown,
  });
  return lazy;
}
