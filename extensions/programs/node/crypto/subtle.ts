import crypto from 'node:crypto';
import type { webcrypto } from 'node:crypto';
import { rsaEncrypt } from './encryption.ts';
import { newKeyPair } from './key-pairs.ts';
import type { KeyOptions } from './key-pairs.ts';
import { expectSeededSignature, randomSignature } from './signatures.ts';
import { seededBytes } from './seeded-bytes.ts';
import { runRealWork } from '../../runtime/real-work.ts';
import { withUnsupportedStubs } from '../unsupported/unsupported.ts';

type CryptoKey = webcrypto.CryptoKey;
type Work = (...given: never[]) => Promise<unknown>;

interface Algorithm {
  readonly name: string;
  readonly hash?: string | { readonly name: string };
  readonly saltLength?: number;
  readonly label?: ArrayBuffer;
  readonly modulusLength?: number;
  readonly publicExponent?: Uint8Array;
  readonly namedCurve?: string;
}

const real = crypto.webcrypto.subtle;

/** The most recently queued operation, while it is pending. */
let last: Promise<unknown> | null = null;

/** Snapshots an argument: the program may change it while the operation is queued. */
function snapshotArgument(value: unknown): unknown {
  if (value instanceof ArrayBuffer) return value.slice(0);
  if (ArrayBuffer.isView(value)) return value.buffer.byteLength === 0 ? value : structuredClone(value);
  const isPlain =
    typeof value === 'object' && value !== null && Object.getPrototypeOf(value) === Object.prototype;
  return isPlain
    ? Object.fromEntries(Object.entries(value).map(([name, part]) => [name, snapshotArgument(part)]))
    : value;
}

/**
 * Serializes operations on Node's thread pool, so that they always complete in the same order. No simulated time
 * passes meanwhile.
 */
function serializeCalls<W extends Work>(work: W): W {
  return ((...values: never[]) => {
    const given = values.map(snapshotArgument) as never[];
    const done = last === null ? work(...given) : last.then(() => work(...given));
    const over = done.then(
      () => undefined,
      () => undefined,
    );
    last = over;
    void over.then(() => {
      if (last === over) last = null;
    });
    return runRealWork(() => done);
  }) as W;
}

const hashOf = ({ hash = 'SHA-256' }: Algorithm): string =>
  (typeof hash === 'string' ? hash : hash.name).replace('-', '').toLowerCase();

const bytesOf = (data: NodeJS.BufferSource): Buffer =>
  ArrayBuffer.isView(data) ? Buffer.from(data.buffer, data.byteOffset, data.byteLength) : Buffer.from(data);

const bufferOf = (data: Uint8Array): ArrayBuffer => new Uint8Array(data).buffer;

const { RSA_PKCS1_PSS_PADDING: padding } = crypto.constants;

async function sign(...given: Parameters<typeof real.sign>): Promise<ArrayBuffer> {
  const nativeResult = await real.sign(...given);
  const [algorithm, key, data] = given;
  const { name } = key.algorithm;
  expectSeededSignature(name, sign);
  if (name !== 'ECDSA' && name !== 'RSA-PSS') return nativeResult;
  const hash = hashOf((name === 'ECDSA' ? algorithm : key.algorithm) as Algorithm);
  const { saltLength = 0 } = algorithm as Algorithm;
  const options = name === 'ECDSA' ? { dsaEncoding: 'ieee-p1363' as const } : { padding, saltLength };
  const digest = crypto.createHash(hash).update(bytesOf(data)).digest();
  return bufferOf(randomSignature(digest, hash, crypto.KeyObject.from(key), options));
}

async function encrypt(...given: Parameters<typeof real.encrypt>): Promise<ArrayBuffer> {
  const nativeResult = await real.encrypt(...given);
  const [algorithm, key, data] = given;
  if (key.algorithm.name !== 'RSA-OAEP') return nativeResult;
  const { label } = algorithm as Algorithm;
  const options = { oaepHash: hashOf(key.algorithm), ...(label && { oaepLabel: label }) };
  return bufferOf(rsaEncrypt(crypto.KeyObject.from(key), bytesOf(data), options));
}

async function wrapKey(...given: Parameters<typeof real.wrapKey>): Promise<ArrayBuffer> {
  const nativeResult = await real.wrapKey(...given);
  const [format, key, wrapping, algorithm] = given;
  if (wrapping.algorithm.name !== 'RSA-OAEP') return nativeResult;
  const content: unknown = await real.exportKey(format as 'raw', key);
  const data = format === 'jwk' ? Buffer.from(JSON.stringify(content)) : bytesOf(content as ArrayBuffer);
  const { label } = algorithm as Algorithm;
  const options = { oaepHash: hashOf(wrapping.algorithm), ...(label && { oaepLabel: label }) };
  return bufferOf(rsaEncrypt(crypto.KeyObject.from(wrapping), data, options));
}

/** The format of a secret key's bytes. The algorithms that came with `SubtleCrypto.supports` accept only the new name. */
const SECRET_FORMAT = 'supports' in real.constructor ? 'raw-secret' : 'raw';

const SHORT_BITS = 1024;
const PUBLIC_KEY_USAGES: readonly string[] = [
  'verify',
  'encrypt',
  'wrapKey',
  'encapsulateBits',
  'encapsulateKey',
];

async function generateKey(
  algorithm: string | Algorithm,
  isExtractable: boolean,
  usages: webcrypto.KeyUsage[],
): Promise<unknown> {
  const { modulusLength } = Object(algorithm) as Partial<Algorithm>;
  const isLong = Number(modulusLength) > SHORT_BITS;
  const checked = isLong ? { ...(algorithm as Algorithm), modulusLength: SHORT_BITS } : algorithm;
  const example = (await real.generateKey(
    checked as webcrypto.RsaHashedKeyGenParams,
    isExtractable,
    usages,
  )) as CryptoKey | webcrypto.CryptoKeyPair;
  if (!('privateKey' in example)) {
    const { symmetricKeySize = 0 } = crypto.KeyObject.from(example);
    const key = seededBytes(symmetricKeySize);
    return real.importKey(
      SECRET_FORMAT as 'raw',
      new Uint8Array(key),
      example.algorithm,
      isExtractable,
      usages,
    );
  }
  const found = example.privateKey.algorithm as Algorithm;
  if (found.name.startsWith('MLKEM')) return hybridKeyPair(example, isExtractable);
  const { type, options } = keyPairArguments(found, modulusLength);
  const { publicKey, privateKey } = newKeyPair(type, options);
  const importAs = (
    format: 'spki' | 'pkcs8',
    key: Buffer,
    extractable: boolean,
    isUsage: (usage: string) => boolean,
  ): Promise<CryptoKey> =>
    real.importKey(format, new Uint8Array(key), found, extractable, usages.filter(isUsage));
  return {
    publicKey: await importAs('spki', publicKey.export({ type: 'spki', format: 'der' }), true, (usage) =>
      PUBLIC_KEY_USAGES.includes(usage),
    ),
    privateKey: await importAs(
      'pkcs8',
      privateKey.export({ type: 'pkcs8', format: 'der' }),
      isExtractable,
      (usage) => !PUBLIC_KEY_USAGES.includes(usage),
    ),
  };
}

/** The size of the seed from which both parts of a hybrid key are derived, in bytes. */
const HYBRID_SEED_BYTES = 32;

/** Returns a seeded key pair like one of a hybrid algorithm, such as `MLKEM768-X25519`, which has no `KeyObject`. */
async function hybridKeyPair(example: webcrypto.CryptoKeyPair, isExtractable: boolean): Promise<unknown> {
  const { algorithm, usages } = example.privateKey;
  const seed = new Uint8Array(seededBytes(HYBRID_SEED_BYTES));
  const privateKey = await real.importKey('raw-seed', seed, algorithm, isExtractable, usages);
  return { publicKey: await real.getPublicKey(privateKey, example.publicKey.usages), privateKey };
}

/**
 * Converts a Web Crypto algorithm to the key type and options that `crypto.generateKeyPairSync` would take.
 */
function keyPairArguments(
  { name, publicExponent, namedCurve }: Algorithm,
  modulusLength = 0,
): { readonly type: string; readonly options?: KeyOptions } {
  if (name.startsWith('RSA')) {
    const exponent = Number(`0x${Buffer.from(publicExponent ?? [3]).toString('hex')}`);
    return { type: 'rsa', options: { modulusLength, publicExponent: exponent } };
  }
  return namedCurve === undefined || !name.startsWith('EC')
    ? { type: name.toLowerCase() }
    : { type: 'ec', options: { namedCurve } };
}

const DETERMINISTIC_METHODS = [
  'digest',
  'importKey',
  'exportKey',
  'verify',
  'decrypt',
  'deriveBits',
  'deriveKey',
  'unwrapKey',
  'getPublicKey',
  'decapsulateBits',
  'decapsulateKey',
] as const;

const UNSUPPORTED_HINT = 'Use the functions of node:crypto, such as createHash, createHmac and sign.';

/** The number of required arguments of each method. */
const MIN_ARGUMENTS: Readonly<Record<string, number>> = {
  decrypt: 3,
  deriveBits: 2,
  deriveKey: 5,
  digest: 2,
  encrypt: 3,
  exportKey: 2,
  generateKey: 3,
  importKey: 5,
  sign: 3,
  unwrapKey: 7,
  verify: 4,
  wrapKey: 4,
};

const methods = withUnsupportedStubs(
  'crypto.subtle',
  Object.getPrototypeOf(real) as object,
  UNSUPPORTED_HINT,
  {
    ...Object.fromEntries(
      DETERMINISTIC_METHODS.filter((name) => name in real).map((name) => [
        name,
        serializeCalls((...given: never[]) => (Reflect.get(real, name) as Work).call(real, ...given)),
      ]),
    ),
    encrypt: serializeCalls(encrypt),
    generateKey: serializeCalls(generateKey),
    sign: serializeCalls(sign),
    wrapKey: serializeCalls(wrapKey),
  },
);

/**
 * The simulated `crypto.subtle`. It delegates to Node's implementation, but takes its randomness from the
 * run's seed.
 */
export const subtle = Object.create(Object.getPrototypeOf(real) as object) as typeof real;
for (const [name, method] of Object.entries(methods) as [string, Work][]) {
  const { [name]: minArguments = 0 } = MIN_ARGUMENTS;
  const value = function (this: unknown, ...given: never[]): unknown {
    // Node throws for missing arguments or a wrong `this`.
    const isValidCall = this === subtle && given.length >= minArguments;
    if (isValidCall) return method(...given);
    return Reflect.apply(Reflect.get(real, name) as Work, this === subtle ? real : this, given);
  };
  Object.defineProperty(value, 'name', { value: name });
  Object.defineProperty(subtle, name, { value, writable: true, configurable: true });
}
