import { EventEmitter } from 'node:events';
import { Writable } from 'node:stream';
import { withSendingLines } from '../../runtime/labels/sending-lines.ts';
import { ExitError } from '../../runtime/current.ts';
import type { Kernel } from '../../runtime/kernel.ts';
import type { Termination } from '../../runtime/termination.ts';
import {
  withCode,
  expectObject,
  invalidType,
  invalidValue,
  outOfRange,
} from '../internal/argument-errors.ts';
import { log } from '../../runtime/log.ts';
import { descriptorLike } from '../internal/function-details.ts';
import type { LogNote } from '../../runtime/labels/log-lines.ts';
import { processReport } from './process-report.ts';
import { createEmptyStdin, returnThis, processCalls } from './process-calls.ts';
import type { Invocation, SimulatedProcess } from '../../runtime/simulated-process.ts';

const VERSIONS = Object.getOwnPropertyDescriptors(process.versions);

/**
 * The value of `process.features`. It always reports TypeScript support, because the loader compiles
 * all of TypeScript.
 */
const FEATURES = { ...process.features, typescript: 'transform' };

const ONLY_PLAIN = "'process.env' only accepts a configurable, writable, and enumerable data descriptor";

const NO_ACCESSOR = "'process.env' does not accept an accessor(getter/setter) descriptor";

/** Creates `process.env`, which converts assigned values to strings. */
function environmentOf({ env: variables, onVariableRead }: Invocation): Record<string, string> {
  return new Proxy(Object.assign(Object.create({}) as Record<string, string>, variables), {
    get(env, name) {
      const value: unknown = Reflect.get(env, name);
      if (typeof name === 'string' && !(name in Object.prototype)) onVariableRead?.(name, value);
      return value;
    },
    set: (env, name, value) =>
      name === '' ? true : Reflect.set(env, `${name as string}`, `${value as string}`),
    defineProperty(env, name, property) {
      const { configurable, writable, enumerable } = property;
      const value: unknown = property.value;
      if (property.get !== undefined || property.set !== undefined)
        throw withCode(new TypeError(NO_ACCESSOR), 'ERR_INVALID_OBJECT_DEFINE_PROPERTY');
      const isPlain = configurable === true && writable === true && enumerable === true;
      if (!isPlain) throw withCode(new TypeError(ONLY_PLAIN), 'ERR_INVALID_OBJECT_DEFINE_PROPERTY');
      return Reflect.defineProperty(env, name, { ...property, value: `${value as string}` });
    },
  });
}

/** `process.config`: the same on all machines. */
const CONFIG = Object.freeze({
  target_defaults: Object.freeze({}),
  variables: Object.freeze({ napi_build_version: '9', openssl_is_fips: false }),
});

const MEMORY = { rss: 64e6, heapTotal: 32e6, heapUsed: 16e6, external: 1e6, arrayBuffers: 1e5 };

function cpuUsage(before?: unknown): object {
  if (before !== undefined) {
    expectObject('prevValue', before);
    for (const name of ['user', 'system']) {
      const value: unknown = Reflect.get(before, name);
      if (typeof value !== 'number') throw invalidType(`prevValue.${name}`, 'of type number', value);
      if (!(value >= 0 && value <= Number.MAX_SAFE_INTEGER))
        throw withCode(
          new RangeError(invalidValue(`prevValue.${name}`, value).message),
          'ERR_INVALID_ARG_VALUE',
        );
    }
  }
  return { user: 0, system: 0 };
}

/** Normalizes an exit code with Node's setter. @throws if it is invalid */
function normalizeExitCode(code: unknown): unknown {
  const before = process.exitCode;
  try {
    Reflect.set(process, 'exitCode', code);
    return process.exitCode;
  } finally {
    process.exitCode = before;
  }
}

/** Creates the accessor for a program's `process.exitCode`, which validates assigned values. */
function ownExitCode(): PropertyDescriptor {
  let current: unknown;
  return {
    get: () => current,
    set(code) {
      current = normalizeExitCode(code);
    },
    enumerable: true,
    configurable: false,
  };
}

/** Creates the accessor for a program's `process.title`, which converts assigned values to strings. */
function ownTitle(): PropertyDescriptor {
  let current = 'node';
  return {
    get: () => current,
    set(title) {
      current = `${title as string}`;
    },
    enumerable: true,
    configurable: true,
  };
}

/** The constructor of `process`, which cannot be instantiated. */
const OWN_CLASS = Object.defineProperty(() => undefined, 'name', { value: 'process' });
const PROTOTYPE = Object.create(EventEmitter.prototype, {
  constructor: { value: OWN_CLASS, writable: true, configurable: true },
}) as EventEmitter;
Object.defineProperty(OWN_CLASS, 'prototype', { value: PROTOTYPE });

interface StandardStream extends Writable {
  _undestroy(): void;
}

/** Implements `_destroy` for stdout and stderr, which reopen at once because they can never be closed. */
function stayOpen(this: StandardStream, error: Error | null, done: (error: Error | null) => void): void {
  done(error);
  this._undestroy();
}

function destroySoon(this: Writable): void {
  this.destroy();
}

/** Whether a property of Node's `process` is writable, enumerable and configurable. */
function isPlainProperty(name: string): boolean {
  const { writable, enumerable, configurable } = Reflect.getOwnPropertyDescriptor(process, name) ?? {};
  return writable === true && enumerable === true && configurable === true;
}

/**
 * A cache of the names of the `process` properties that Node defines as accessors, read-only or
 * non-enumerable, and whose descriptors must therefore be imitated. They never change, and programs start
 * often.
 */
let specialProperties: readonly string[] | undefined;

/** Creates the `process` object for one start of a program. */
export function processOf(
  kernel: Kernel,
  invocation: Invocation,
  termination: Pick<Termination, 'exit' | 'stop'>,
): SimulatedProcess {
  const { file, argv0 = 'node', args, pid = 100 + kernel.self, ppid = 1, output: captureOutput } = invocation;
  const uptime = (): number => (kernel.read() - kernel.startedAt) / 1e6;
  const hrtime = (given?: readonly [number, number]): [number, number] => {
    const since = given ?? [0, 0];
    if (given === null) throw invalidType('time', 'an instance of Array', given);
    if (!Array.isArray(since)) throw invalidType('time', 'an instance of Array', since);
    if (since.length !== 2) throw outOfRange('time', '2', since.length);
    const nanoseconds = kernel.read() * 1000 - since[0] * 1e9 - since[1];
    return [Math.floor(nanoseconds / 1e9), nanoseconds % 1e9];
  };
  const output = (fd: number, level: LogNote['level']): Writable =>
    Object.assign(
      new Writable({
        decodeStrings: false,
        write(chunk: string | Buffer, encoding, done) {
          const isText = typeof chunk !== 'string' || encoding === 'utf8';
          const text = String(isText ? chunk : Buffer.from(chunk, encoding));
          if (text !== '' && captureOutput?.(fd, text) !== true) log(level, text.replace(/\n$/, ''));
          done();
        },
      }),
      { fd, _type: 'pipe', _isStdio: true, destroySoon, ref: returnThis, unref: returnThis },
      { _destroy: stayOpen },
    );
  const simulated: SimulatedProcess = Object.assign(
    Object.setPrototypeOf(new EventEmitter(), PROTOTYPE) as EventEmitter,
    processCalls,
    {
      argv: ['/usr/bin/node', file, ...args],
      argv0,
      execArgv: [],
      execPath: '/usr/bin/node',
      env: environmentOf(invocation),
      exitCode: undefined as SimulatedProcess['exitCode'],
      title: 'node',
      debugPort: 9229,
      domain: null,
      _exiting: false,
      pid,
      ppid,
      platform: 'linux',
      arch: 'x64',
      version: process.version,
      versions: Object.defineProperties({}, VERSIONS) as typeof process.versions,
      release: process.release,
      features: FEATURES,
      config: CONFIG,
      allowedNodeEnvironmentFlags: process.allowedNodeEnvironmentFlags,
      report: processReport(),
      sourceMapsEnabled: false,
      stdin: createEmptyStdin(),
      stdout: output(1, 'info'),
      stderr: output(2, 'error'),
      nextTick: (callback: () => void, ...given: unknown[]) =>
        process.nextTick(withSendingLines(callback), ...given),
      uptime,
      hrtime: Object.assign(hrtime, { bigint: () => BigInt(kernel.read()) * 1000n }),
      memoryUsage: Object.assign(() => ({ ...MEMORY }), { rss: () => MEMORY.rss }),
      cpuUsage,
      threadCpuUsage: cpuUsage,
      exit(code?: number): never {
        normalizeExitCode(code);
        // Packages that clean up at the end replace `reallyExit`.
        termination.exit(simulated, code, (last) => simulated.reallyExit(last));
        throw new ExitError();
      },
      reallyExit(code: number): never {
        termination.stop(code);
        throw new ExitError();
      },
      moduleLoadList: [],
    },
  );
  const checked: Readonly<Record<string, PropertyDescriptor>> = {
    exitCode: ownExitCode(),
    title: ownTitle(),
  };
  specialProperties ??= Object.keys(simulated).filter(
    (name) => name in process && !name.startsWith('_') && !isPlainProperty(name),
  );
  for (const name of specialProperties) {
    const value: unknown = Reflect.get(simulated, name);
    Object.defineProperty(simulated, name, checked[name] ?? descriptorLike(process, name, value));
  }
  // Packages use this to distinguish Node from a browser.
  return Object.defineProperty(simulated, Symbol.toStringTag, { value: 'process', configurable: true });
}
