import crypto from 'node:crypto';
import { withCache } from '../../runtime/addons/pure-calls.ts';
import { program } from '../../runtime/current.ts';
import { createDiffieHellman, createECDH, getDiffieHellman } from './key-exchange.ts';
import { seededBytes as bytesOf } from './seeded-bytes.ts';
import { unsupportedFunction } from '../unsupported/unsupported.ts';
import { expectFunction } from '../internal/argument-errors.ts';
import { callbackify } from '../internal/callbackify.ts';
import { generateKeyPair, generateKeyPairSync, generateKeySync, generatePrimeSync } from './keys.ts';
import { createSign, publicEncrypt, sign } from './signing.ts';
import { subtle } from './subtle.ts';
import { afterTurn } from '../timers/timers.ts';

type Done<T> = (error: Error | null, result: T) => void;

type Call = (...given: unknown[]) => unknown;

const MAX_BYTES = 2 ** 31 - 1;

function randomBytes(size: number, done?: Done<Buffer>): Buffer | undefined {
  // Node validates the arguments.
  if (!(size >= 0 && size <= MAX_BYTES) || typeof size !== 'number') crypto.randomBytes(size);
  if (done !== undefined) expectFunction('callback', done);
  const bytes = bytesOf(Math.trunc(size));
  if (done === undefined) return bytes;
  afterTurn('RANDOMBYTESREQUEST', () => done(null, bytes));
  return undefined;
}

type Fillable = NodeJS.ArrayBufferView | ArrayBuffer;

/** Overwrites part of `target` with seeded random bytes. `offset` and `size` count elements, not bytes. */
function overwrite<B extends Fillable>(target: B, offset = 0, size?: number): B {
  const bytes = ArrayBuffer.isView(target)
    ? new Uint8Array(target.buffer, target.byteOffset, target.byteLength)
    : new Uint8Array(target);
  const { BYTES_PER_ELEMENT: width = 1 } = target as { BYTES_PER_ELEMENT?: number };
  const start = Math.trunc(offset * width);
  bytes.set(bytesOf(size === undefined ? bytes.length - start : Math.trunc(size * width)), start);
  return target;
}

function randomFillSync<B extends Fillable>(target: B, offset?: number, size?: number): B {
  // Node validates the arguments; its random bytes are then overwritten.
  crypto.randomFillSync(target as NodeJS.ArrayBufferView, offset, size);
  return overwrite(target, offset, size);
}

function getRandomValues<B extends NodeJS.ArrayBufferView>(...given: [B]): B {
  Reflect.apply(Reflect.get(crypto.webcrypto, 'getRandomValues') as Call, crypto.webcrypto, given);
  return overwrite(given[0]);
}

function randomFill(target: Fillable, ...given: unknown[]): void {
  if (!given.some((value) => typeof value === 'function'))
    (crypto.randomFill as (...values: unknown[]) => void)(target, ...given);
  const done = typeof given.at(-1) === 'function' ? given.pop() : undefined;
  const filled = randomFillSync(target, ...(given as number[]));
  expectFunction('callback', done);
  afterTurn('RANDOMBYTESREQUEST', () => done(null, filled));
}

function randomUUID(options?: crypto.RandomUUIDOptions): string {
  if (options !== undefined) crypto.randomUUID(options);
  return formatUuid(bytesOf(16), 4);
}

function randomUUIDv7(options?: crypto.RandomUUIDOptions): string {
  if (options !== undefined) crypto.randomUUID(options);
  const bytes = bytesOf(16);
  bytes.writeUIntBE(Math.floor(program().kernel.readMilliseconds()), 0, 6);
  return formatUuid(bytes, 7);
}

function formatUuid(bytes: Buffer, version: number): string {
  bytes[6] = ((bytes[6] ?? 0) & 0x0f) | (version << 4);
  bytes[8] = ((bytes[8] ?? 0) & 0x3f) | 0x80;
  return bytes.toString('hex').replace(/^(.{8})(.{4})(.{4})(.{4})/, '$1-$2-$3-$4-');
}

function randomInt(...given: unknown[]): number | undefined {
  const isFromZero = typeof given[1] === 'undefined' || typeof given[1] === 'function';
  const [min, max, done] = isFromZero ? [0, ...given] : given;
  if (done !== undefined) expectFunction('callback', done);
  // Node validates the arguments.
  if (isFromZero) crypto.randomInt(max as number);
  else crypto.randomInt(min as number, max as number);
  const number = program().kernel.random.int(min as number, (max as number) - 1);
  if (done === undefined) return number;
  process.nextTick(done, undefined, number);
  return undefined;
}

const PROCESS_WIDE_HINT = 'This would change the process that simulates all nodes.';

/** Functions that run in the thread pool if they are given a callback. */
const WITH_CALLBACK = ['decapsulate', 'diffieHellman', 'verify'];

/**
 * Wraps a `crypto` function with an optional callback so that it does the work synchronously and calls back
 * later. Returns a list with one export entry, or an empty list if this Node version lacks the function.
 */
function withOptionalCallback(name: string): [name: string, call: unknown][] {
  const work = Reflect.get(crypto, name) as ((...given: unknown[]) => unknown) | undefined;
  if (work === undefined) return [];
  const call = (...given: unknown[]): unknown =>
    typeof given.at(-1) === 'function' ? callbackify(work)(...given) : work(...given);
  return [[name, call]];
}

/** Implements `crypto.setFips`. Only a call that leaves the FIPS mode unchanged is supported. */
function setFips(isWanted: unknown): void {
  if (Boolean(isWanted) !== (crypto.getFips() === 1))
    unsupportedFunction('crypto.setFips', PROCESS_WIDE_HINT)();
}

/**
 * Empties OpenSSL's error queue, which all runs of a thread share. Some calls leave an error there, and others report it
 * in place of their own. Node has no function for this, but `getFips` does it.
 */
export function clearOpenSslErrors(): void {
  crypto.getFips();
}

/** The asynchronous `crypto` functions that have a `…Sync` counterpart and exist in this version of Node. */
const WITH_SYNCHRONOUS_FORM = ['argon2', 'checkPrime', 'hkdf', 'pbkdf2', 'scrypt'].filter(
  (name) => name in crypto,
);

/**
 * Memoized versions of the password hash functions, which are slow by design and get the same inputs in every
 * run.
 */
const CACHED = Object.fromEntries(
  ['argon2Sync', 'pbkdf2Sync', 'scryptSync']
    .filter((name) => name in crypto)
    .map((name) => [name, withCache(name, Reflect.get(crypto, name) as Call)]),
);

/**
 * Returns replacement exports for the `node:crypto` class `name` and its factory `functions`, such as `ECDH`
 * and `createECDH`. They create their instances with `make`, which draws random numbers from the run's seed.
 */
function seededClassExports(
  name: string,
  make: (...given: never[]) => object,
  ...functions: string[]
): object {
  const create = (...given: unknown[]): object =>
    Object.defineProperty(make(...(given as never[])), 'constructor', { value: type, configurable: true });
  const type: object = new Proxy(Reflect.get(crypto, name) as object, {
    apply: (_real, _self, given: unknown[]) => create(...given),
    construct: (_real, given: unknown[], { prototype }) =>
      Object.setPrototypeOf(create(...given), prototype as object) as object,
  });
  return { [name]: type, ...Object.fromEntries(functions.map((each) => [each, create])) };
}

/** Wraps a method of the global `crypto`, so that a wrong `this` throws Node's error. */
function asMethod(name: string, call: (...given: never[]) => unknown): Call {
  return function (this: unknown, ...given) {
    const real = Reflect.get(crypto.webcrypto, name) as Call;
    return this === webCrypto
      ? call(...(given as never[]))
      : Reflect.apply(real, this === crypto.webcrypto ? {} : this, given);
  };
}

/** The simulated global `crypto` (Web Crypto), whose randomness comes from the run's seed. */
export const webCrypto = Object.create(
  Object.getPrototypeOf(crypto.webcrypto) as object,
  Object.fromEntries(
    Object.entries({
      getRandomValues: asMethod('getRandomValues', getRandomValues),
      randomUUID: asMethod('randomUUID', randomUUID),
      subtle,
    }).map(([name, value]) => [name, { value, writable: true, configurable: true }]),
  ),
) as typeof crypto.webcrypto;

/**
 * The exports of the simulated `node:crypto`, which draws random numbers from the run's seed and does not use
 * the thread pool.
 */
export const simulatedCrypto = {
  ...crypto,
  ...CACHED,
  ...Object.fromEntries(WITH_CALLBACK.flatMap(withOptionalCallback)),
  ...Object.fromEntries(
    WITH_SYNCHRONOUS_FORM.map((name) => [
      name,
      callbackify(
        CACHED[`${name}Sync`] ?? (Reflect.get(crypto, `${name}Sync`) as () => unknown),
        Reflect.get(crypto, name),
        (result) => [result],
        { is: name === 'checkPrime' ? undefined : null },
      ),
    ]),
  ),
  encapsulate: unsupportedFunction('crypto.encapsulate', 'Agree on a key with diffieHellman.'),
  ...seededClassExports('DiffieHellman', createDiffieHellman, 'createDiffieHellman'),
  ...seededClassExports(
    'DiffieHellmanGroup',
    getDiffieHellman,
    'createDiffieHellmanGroup',
    'getDiffieHellman',
  ),
  ...seededClassExports('ECDH', createECDH, 'createECDH'),
  ...seededClassExports('Sign', createSign, 'createSign'),
  fips: crypto.getFips(),
  generateKey: callbackify(generateKeySync, crypto.generateKey),
  generateKeyPair,
  generateKeyPairSync,
  generateKeySync,
  generatePrime: callbackify(generatePrimeSync, crypto.generatePrime, (prime) => [prime], { is: undefined }),
  generatePrimeSync,
  getRandomValues,
  prng: randomBytes,
  pseudoRandomBytes: randomBytes,
  rng: randomBytes,
  publicEncrypt,
  randomBytes,
  randomFill,
  randomFillSync,
  randomInt,
  randomUUID,
  randomUUIDv7,
  setEngine: unsupportedFunction('crypto.setEngine', PROCESS_WIDE_HINT),
  setFips,
  sign,
  subtle,
  webcrypto: webCrypto,
};
