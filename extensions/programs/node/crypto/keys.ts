import crypto from 'node:crypto';
import type { KeyObject } from 'node:crypto';
import { promisify } from 'node:util';
import type { Encoding } from './exported-keys.ts';
import { MIN_PRIME_BITS } from './key-exchange.ts';
import { newKeyPair } from './key-pairs.ts';
import type { KeyOptions, KeyPair } from './key-pairs.ts';
import { bigIntToBytes, bytesToBigInt, randomPrime } from './numbers.ts';
import { seededBytes } from './seeded-bytes.ts';
import { program } from '../../runtime/current.ts';
import { callbackify } from '../internal/callbackify.ts';

interface PairOptions extends KeyOptions {
  readonly publicKeyEncoding?: Encoding;
  readonly privateKeyEncoding?: Encoding;
}

interface DeprecatedOptions extends KeyOptions {
  readonly hash?: unknown;
  readonly mgf1Hash?: unknown;
}

type RealPair = (type: string, options?: object) => unknown;

/**
 * Short key lengths, in bits, that replace longer ones while Node validates the other options. Long keys are
 * slow to generate.
 */
const SHORT = { modulusLength: 1024, divisorLength: 160 };

const MAX_PRIME_BITS = 2 ** 14;

/** The largest key or prime length, in bits, that Node accepts. */
const MAX_BITS = 2 ** 31 - 1;

/** Whether Diffie-Hellman options give only a valid prime length and generator. */
function isLengthAlone({ primeLength = 0, prime, group, generator = 2 }: PairOptions = {}): boolean {
  return (
    [primeLength, generator].every((each) => Number.isInteger(each) && each > 0 && each < MAX_PRIME_BITS) &&
    primeLength >= MIN_PRIME_BITS &&
    prime === undefined &&
    group === undefined
  );
}

/** Renames deprecated options, about which Node would warn a second time. */
function renameDeprecatedOptions({ hash, mgf1Hash, ...others }: DeprecatedOptions): KeyOptions {
  return {
    ...(hash !== undefined && { hashAlgorithm: hash }),
    ...(mgf1Hash !== undefined && { mgf1HashAlgorithm: mgf1Hash }),
    ...others,
  };
}

/** Implements `crypto.generateKeyPairSync` with seeded keys. Node's own function validates the options. */
export function generateKeyPairSync(type: string, options?: PairOptions): KeyPair<unknown> {
  const short = Object.entries(SHORT).filter(([name, shortBits]) => {
    const bits: unknown = Reflect.get(Object(options) as object, name);
    return Number.isInteger(bits) && Number(bits) > shortBits && Number(bits) <= MAX_BITS;
  });
  // Skip Node's validation if it would search for a Diffie-Hellman prime, which is slow.
  if (type !== 'dh' || !isLengthAlone(options))
    (crypto.generateKeyPairSync as RealPair)(
      type,
      short.length === 0 ? options : { ...options, ...Object.fromEntries(short) },
    );
  const { publicKeyEncoding, privateKeyEncoding, ...others } = options ?? {};
  const { publicKey, privateKey } = newKeyPair(
    type,
    options === undefined ? undefined : renameDeprecatedOptions(others),
  );
  return {
    publicKey: publicKeyEncoding ? publicKey.export(publicKeyEncoding as { format: 'jwk' }) : publicKey,
    privateKey: privateKeyEncoding ? privateKey.export(privateKeyEncoding as { format: 'jwk' }) : privateKey,
  };
}

/** Implements `crypto.generateKeyPair` with seeded keys. */
export const generateKeyPair = callbackify(
  generateKeyPairSync,
  crypto.generateKeyPair,
  ({ publicKey, privateKey }) => [publicKey, privateKey],
);
Object.defineProperty(generateKeyPair, promisify.custom, {
  value: (type: string, options?: PairOptions) =>
    new Promise((resolve, reject) => {
      generateKeyPair(type, options, (error: Error | null, publicKey: unknown, privateKey: unknown) => {
        if (error === null) resolve({ publicKey, privateKey });
        else reject(error);
      });
    }),
});

/** Implements `crypto.generateKeySync` with a seeded key. */
export function generateKeySync(...given: Parameters<typeof crypto.generateKeySync>): KeyObject {
  const { symmetricKeySize = 0 } = crypto.generateKeySync(...given);
  return crypto.createSecretKey(seededBytes(symmetricKeySize));
}

interface PrimeOptions {
  readonly safe?: boolean;
  readonly bigint?: boolean;
  readonly add?: BigIntLike;
  readonly rem?: BigIntLike;
}

type BigIntLike = bigint | ArrayBuffer | NodeJS.ArrayBufferView;

function toBigInt(given: BigIntLike): bigint {
  if (typeof given === 'bigint') return given;
  const isView = ArrayBuffer.isView(given);
  return bytesToBigInt(
    isView ? Buffer.from(given.buffer, given.byteOffset, given.byteLength) : Buffer.from(given),
  );
}

const SHORT_PRIME = 32;

/** Implements `crypto.generatePrimeSync` with seeded random numbers. */
export function generatePrimeSync(size: number, options: PrimeOptions = {}): bigint | ArrayBuffer {
  // Node validates the options with a short prime, unless `add` is given, whose validity depends on the real
  // size.
  const checked =
    size > SHORT_PRIME && Number.isInteger(size) && size <= MAX_BITS && options?.add === undefined
      ? SHORT_PRIME
      : size;
  crypto.generatePrimeSync(checked, options as crypto.GeneratePrimeOptions);
  const { add, rem, safe = false } = options;
  const step = add === undefined ? {} : { factor: toBigInt(add), rest: toBigInt(rem ?? (safe ? 3n : 1n)) };
  const prime = randomPrime(program().kernel.random, size, { kind: safe ? 'safe' : 'any', ...step });
  return options.bigint === true ? prime : new Uint8Array(bigIntToBytes(prime, Math.ceil(size / 8))).buffer;
}
