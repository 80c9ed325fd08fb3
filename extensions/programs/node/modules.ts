import buffer from 'node:buffer';
import events from 'node:events';
import { builtinModules, isBuiltin } from 'node:module';
import { mergedConstants } from '../os/linux/constants.ts';
import { nodeSqlite } from '../databases/sqlite/node-sqlite.ts';
import { ADDON_FINDERS } from '../runtime/addons/known-addons.ts';
import { addonFinder } from '../runtime/addons/load-addon.ts';
import { program } from '../runtime/current.ts';
import { watchModule } from '../runtime/isolation/builtin-changes.ts';
import { isTypeScriptLoader, registersTypeScriptLoader } from '../runtime/modules/typescript-hooks.ts';
import { assertions } from './assert/assert.ts';
import { assertModule } from './assert/node-assert.ts';
import { childProcess } from './children/spawn.ts';
import { clusterModule } from './children/cluster.ts';
import { ThreadStream } from './children/thread-stream.ts';
import { workerThreadsModule } from './children/worker-threads.ts';
import { simulatedCrypto } from './crypto/crypto.ts';
import { asyncHooksModule } from './diagnostics/async-hooks.ts';
import { diagnosticsChannelModule } from './diagnostics/diagnostics-channel.ts';
import { domainModule } from './diagnostics/domain.ts';
import { perfHooks } from './diagnostics/perf-hooks.ts';
import { dnsModule } from './dns/dns.ts';
import { fsModule } from './fs/fs.ts';
import { simulatedPath, simulatedUrl } from './fs/path.ts';
import { vm } from './globals/vm.ts';
import { httpModule } from './http/http.ts';
import { httpsModule } from './http/https.ts';
import { http2Module } from './http2/http2.ts';
import { expectBoolean, invalidType, invalidValue, withCode } from './internal/argument-errors.ts';
import { withDeprecations } from './internal/deprecations.ts';
import { withDetailsOf } from './internal/function-details.ts';
import { utilModule } from './internal/inspect.ts';
import { registerPatchable } from './internal/replaced-functions.ts';
import { dgram } from './net/dgram.ts';
import { netModule } from './net/net.ts';
import { programConsole } from './process/console.ts';
import { os } from './process/os.ts';
import { tty } from './process/tty.ts';
import { v8 } from './process/v8.ts';
import { simulatedTls } from './tls/tls.ts';
import { unsupportedModule } from './unsupported/modules.ts';
import { reportUnsimulated, unsupportedFunction } from './unsupported/unsupported.ts';
import { CompressionStream, DecompressionStream } from './zlib/compression-streams.ts';
import { zlibModule } from './zlib/zlib.ts';
import querystring from 'node:querystring';
import readline from 'node:readline';
import stream from 'node:stream';
import decoder from 'node:string_decoder';
import * as timers from './timers/timers.ts';
import { withApiGuards } from './api/guard-api.ts';
import { findPackageJSON } from './internal/package-json.ts';

type Require = (name: string) => unknown;

/** Packages that Lockstep replaces, because they need a real thread. */
const REPLACED: readonly string[] = ['thread-stream'];

/** The exports of the simulated `node:timers`, without the internal ones. */
const timersModule = Object.fromEntries(
  Object.entries(timers)
    .filter(([name]) => name in process.getBuiltinModule('node:timers'))
    .sort(([a], [b]) => (a < b ? -1 : 1)),
);

/**
 * Factories of the supported Node modules, called when a program first loads one.
 *
 * Programs modify modules. A factory should therefore return a new object, or its name should match `SHARED`,
 * so that the isolation undoes such changes. A name that is not Node's must also be in `PACKAGES`.
 */
const MODULES: Readonly<Record<string, (require: Require) => unknown>> = {
  assert: assertModule,
  'assert/strict': (require) => (require('assert') as { strict: object }).strict,
  async_hooks: asyncHooksModule,
  buffer: () => buffer,
  child_process: () => shallowCopy(childProcess),
  cluster: clusterModule,
  console: () => programConsole.get(),
  constants: mergedConstants,
  crypto: () => shallowCopy(simulatedCrypto),
  dgram: () => shallowCopy(dgram),
  diagnostics_channel: diagnosticsChannelModule,
  dns: dnsModule,
  domain: domainModule,
  'dns/promises': (require) => (require('dns') as { promises: object }).promises,
  events: () => events,
  fs: fsModule,
  'fs/promises': (require) => (require('fs') as { promises: object }).promises,
  http: httpModule,
  http2: http2Module,
  https: httpsModule,
  module: (require) => createModuleModule(require),
  'lockstep/assert': () => assertions,
  net: netModule,
  os: () => shallowCopy(os),
  path: () => simulatedPath,
  'path/posix': () => simulatedPath.posix,
  'path/win32': () => simulatedPath.win32,
  perf_hooks: () => perfHooks,
  process: () => program().process,
  punycode: () => process.getBuiltinModule('node:punycode'),
  querystring: () => querystring,
  readline: () => readline,
  'readline/promises': () => readline.promises,
  sqlite: nodeSqlite,
  stream: () => stream,
  'stream/consumers': () => process.getBuiltinModule('node:stream/consumers'),
  'stream/promises': () => stream.promises,
  'stream/web': () => ({
    ...process.getBuiltinModule('node:stream/web'),
    CompressionStream,
    DecompressionStream,
  }),
  string_decoder: () => decoder,
  sys: utilModule,
  'thread-stream': () => ThreadStream,
  timers: () => shallowCopy(timersModule),
  'timers/promises': () => timers.promises,
  tls: () => registerPatchable('tls', shallowCopy(simulatedTls)),
  tty: () => shallowCopy(tty),
  url: () => simulatedUrl,
  util: utilModule,
  'util/types': () => process.getBuiltinModule('node:util/types'),
  v8: () => v8,
  vm: () => shallowCopy(vm),
  worker_threads: workerThreadsModule,
  ...Object.fromEntries(ADDON_FINDERS.map((name) => [name, () => addonFinder(name)])),
  zlib: zlibModule,
};

/** Node's legacy internal modules, which old packages require. */
const INTERNAL_MODULES: Readonly<Record<string, (require: Require) => object>> = {
  _http_agent: (require) => require('http') as object,
  _http_client: (require) => require('http') as object,
  _http_common: () => internalModule('_http_common'),
  _http_incoming: () => internalModule('_http_incoming'),
  _http_outgoing: () => internalModule('_http_outgoing'),
  _http_server: (require) => ({ ...internalModule('_http_server'), ...(require('http') as object) }),
  _stream_duplex: () => stream.Duplex,
  _stream_passthrough: () => stream.PassThrough,
  _stream_readable: () => stream.Readable,
  _stream_transform: () => stream.Transform,
  _stream_writable: () => stream.Writable,
  _tls_common: (require) => ({ ...internalModule('_tls_common'), ...(require('tls') as object) }),
  _tls_wrap: (require) => require('tls') as object,
};

/**
 * Node modules that the simulator must not load itself, because loading one patches all event emitters or
 * prints a warning.
 */
const LOADED_WITH_EFFECTS = ['domain', 'punycode', 'sqlite'];

/** Node's own module of this name, if it has one. */
function realModule(name: string): unknown {
  return name in MODULES && !LOADED_WITH_EFFECTS.includes(name)
    ? process.getBuiltinModule(`node:${name}`)
    : undefined;
}

/** Applies the table of Node's API to a module. `startProgram` has done so for `process`. */
function guarded(name: string, module: unknown): unknown {
  return name === 'process' ? module : withApiGuards(name === 'sys' ? 'util' : name, module);
}

function internalModule(name: string): object {
  return process.getBuiltinModule(name) ?? {};
}

/** A shallow copy of a module, which the program may modify without affecting others. */
function shallowCopy(module: object): object {
  return Object.defineProperties({}, Object.getOwnPropertyDescriptors(module));
}

/** Matches the names of the modules whose exports object is shared by all programs. */
const SHARED =
  /^(?:buffer|events|path|perf_hooks|punycode|querystring|readline|stream|string_decoder|timers\/promises|url|util\/types|v8)(?:\/|$)/;

const PACKAGES: ReadonlySet<string> = new Set([
  ...ADDON_FINDERS,
  ...REPLACED,
  'lockstep/assert',
  'node:sqlite',
]);

/** Whether a specifier names a Node module, or a package that Lockstep replaces. */
export function isProvided(specifier: string): boolean {
  return isBuiltin(specifier) || PACKAGES.has(specifier) || registersTypeScriptLoader(specifier);
}

/**
 * Creates a program's `require` for Node's built-in modules and the packages that {@link isProvided} accepts.
 * Each module is created once and cached.
 */
export function createBuiltinRequire(): Require {
  const cache = new Map<string, unknown>();
  const require = (name: string): unknown => {
    const bare = name.replace(/^node:/, '');
    if (cache.has(bare)) return cache.get(bare);
    if (registersTypeScriptLoader(name)) {
      program().loader?.registerLoader();
      return {};
    }
    const make = MODULES[bare] ?? INTERNAL_MODULES[bare];
    const module =
      make === undefined
        ? unsupportedModule(bare)
        : withDetailsOf(realModule(bare), withDeprecations(bare, guarded(bare, make(require))));
    if (module === null)
      throw withCode(new Error(`No such built-in module: ${name}`), 'ERR_UNKNOWN_BUILTIN_MODULE');
    if (make !== undefined) watchModule(module as object, SHARED.test(bare));
    cache.set(bare, module);
    return module;
  };
  return require;
}

/** Creates `process.getBuiltinModule`, which returns undefined for anything but a built-in module of Node. */
export function createGetBuiltinModule(require: Require): Require {
  return (name: unknown) => {
    if (typeof name !== 'string') throw invalidType('id', 'of type string', name);
    return isBuiltin(name) ? require(name) : undefined;
  };
}

/** The names of Node's modules that programs can use. */
export function simulatedModules(): readonly string[] {
  const others = [...ADDON_FINDERS, ...REPLACED, 'lockstep/assert'];
  return Object.keys(MODULES).filter((name) => !others.includes(name));
}

const HOOKS_HINT = 'TypeScript needs no hooks here. Transform other files beforehand.';

/** Implements `module.register`, which accepts only TypeScript loaders. They have nothing to do here. */
function registerHooksModule(specifier: unknown, parent?: unknown): void {
  const { parentURL = parent } = Object(parent) as { readonly parentURL?: unknown };
  const isRelative = String(specifier).startsWith('.');
  if (isTypeScriptLoader(String(isRelative ? parentURL : specifier))) program().loader?.registerLoader();
  else unsupportedFunction('module.register', HOOKS_HINT)();
}

const WRAPPER = ['(function (exports, require, module, __filename, __dirname) { ', '\n});'];

/**
 * No-op versions of the compile cache API, which command-line tools enable at startup. The loader has its own
 * cache.
 */
const COMPILE_CACHE = {
  constants: { compileCacheStatus: { FAILED: 0, ENABLED: 1, ALREADY_ENABLED: 2, DISABLED: 3 } },
  enableCompileCache: () => ({ status: 3 }),
  flushCompileCache() {},
  getCompileCacheDir: () => undefined,
};

/** The settings for source maps. They are only stored, because stack traces are always mapped. */
function sourceMapsSupport(): object {
  let details = { nodeModules: false, generatedCode: false };
  return {
    getSourceMapsSupport: () => ({
      enabled: Reflect.get(program().process, 'sourceMapsEnabled') as unknown,
      ...details,
    }),
    setSourceMapsSupport(isEnabled: unknown, { nodeModules = false, generatedCode = false } = {}) {
      expectBoolean('enabled', isEnabled);
      Reflect.defineProperty(program().process, 'sourceMapsEnabled', { value: isEnabled });
      details = { nodeModules, generatedCode };
    },
  };
}

/** Creates the simulated `node:module` for the current program. */
function createModuleModule(require: Require): object {
  const Module = program().loader?.Module ?? class Module {};
  const real = process.getBuiltinModule('node:module');
  return Object.assign(Module, {
    ...COMPILE_CACHE,
    ...sourceMapsSupport(),
    Module,
    SourceMap: real.SourceMap,
    builtinModules,
    createRequire(from: unknown): unknown {
      const isAbsoluteLocation =
        from instanceof URL || (typeof from === 'string' && /^(?:\/|file:)/.test(from));
      if (!isAbsoluteLocation)
        throw invalidValue(
          'filename',
          from,
          'must be a file URL object, file URL string, or absolute path string',
        );
      return program().loader?.requireAt(from) ?? require;
    },
    findPackageJSON,
    findSourceMap: () => undefined,
    isBuiltin,
    register: registerHooksModule,
    registerHooks: unsupportedFunction('module.registerHooks', HOOKS_HINT),
    stripTypeScriptTypes: Reflect.get(real, 'stripTypeScriptTypes') as unknown,
    syncBuiltinESMExports: () =>
      reportUnsimulated('module.syncBuiltinESMExports', 'Named imports keep their values.'),
    wrap: (text: string) => WRAPPER.join(text),
    wrapper: WRAPPER,
  });
}
