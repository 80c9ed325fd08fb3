import crypto from 'node:crypto';
import type { KeyObject } from 'node:crypto';
import { rsaEncrypt } from './encryption.ts';
import type { EncryptionOptions } from './encryption.ts';
import { expectSeededSignature, isRandomized, randomSignature } from './signatures.ts';
import type { SigningOptions } from './signatures.ts';
import { callbackify } from '../internal/callbackify.ts';

type KeyInput = Parameters<typeof crypto.createPrivateKey>[0];
type Data = NodeJS.ArrayBufferView;

/** The options of a key given as `{ key, … }`. */
function optionsIn(given: unknown): object {
  return typeof given === 'object' && given !== null && 'key' in given ? given : {};
}

/** A `KeyObject` from any form of key that Node accepts; `read` parses encoded keys. */
function toKeyObject(given: unknown, read: (given: never) => KeyObject): KeyObject {
  const { key = given } = optionsIn(given) as { key?: unknown };
  if (key instanceof crypto.KeyObject) return key;
  return String(key) === '[object CryptoKey]'
    ? crypto.KeyObject.from(key as crypto.webcrypto.CryptoKey)
    : read(given as never);
}

/**
 * Returns `nativeSignature`, which Node has computed, if the signature scheme is deterministic. Otherwise
 * signs again, with a nonce or salt from the run's seed.
 */
function makeReproducible(
  nativeSignature: Buffer,
  given: KeyInput,
  hash: string,
  digest: () => Buffer,
): Buffer {
  const key = toKeyObject(given, crypto.createPrivateKey);
  expectSeededSignature(key.asymmetricKeyType ?? '', makeReproducible);
  const options = optionsIn(given) as SigningOptions;
  return isRandomized(key, options) ? randomSignature(digest(), hash, key, options) : nativeSignature;
}

const DEFAULT_HASH = 'sha256';

/** `dss1` is an alias of `sha1` in signatures. */
const normalizeHashName = (name: string): string => (/^dss1$/i.test(name) ? 'sha1' : name);

const viewOf = <D>(data: D | ArrayBuffer): D | Buffer =>
  data instanceof ArrayBuffer ? Buffer.from(data) : data;

function signSync(algorithm: string | null | undefined, data: Data, given: KeyInput): Buffer {
  const nativeSignature = crypto.sign(algorithm, data, given as crypto.KeyLike);
  const hash = normalizeHashName(algorithm ?? DEFAULT_HASH);
  return makeReproducible(nativeSignature, given, hash, () =>
    crypto.createHash(hash).update(viewOf(data)).digest(),
  );
}

/** Implements `crypto.sign` with seeded nonces and salts. */
export function sign(...given: unknown[]): unknown {
  return given.length > 3 && given[3] !== undefined
    ? callbackify(signSync, crypto.sign)(...given)
    : signSync(...(given as Parameters<typeof signSync>));
}

/** Implements `crypto.createSign` with seeded nonces and salts. */
export function createSign(...given: Parameters<typeof crypto.createSign>): crypto.Sign {
  const signer = crypto.createSign(...given);
  const hash = normalizeHashName(given[0]);
  const seen = crypto.createHash(hash);
  const update = signer.update.bind(signer) as (...data: unknown[]) => unknown;
  const finish = signer.sign.bind(signer) as (key: KeyInput) => Buffer;
  return Object.defineProperties(signer, {
    update: {
      configurable: true,
      writable: true,
      value(...data: [data: string, encoding: BufferEncoding]) {
        update(...data);
        seen.update(...data);
        return signer;
      },
    },
    sign: {
      configurable: true,
      writable: true,
      value(key: KeyInput, encoding?: BufferEncoding) {
        const nativeSignature = finish(key);
        const signature = makeReproducible(nativeSignature, key, hash, () => seen.digest());
        return encoding && (encoding as string) !== 'buffer' ? signature.toString(encoding) : signature;
      },
    },
  });
}

/** Implements `crypto.publicEncrypt` with seeded padding. */
export function publicEncrypt(given: never, data: Data | string): Buffer {
  // Node validates the arguments.
  crypto.publicEncrypt(given, data);
  const found = toKeyObject(given, crypto.createPublicKey);
  const key = found.type === 'private' ? crypto.createPublicKey(found) : found;
  const options = optionsIn(given) as EncryptionOptions & { encoding?: BufferEncoding };
  const bytes = (given: Data | ArrayBuffer | string): Buffer => {
    if (typeof given === 'string') return Buffer.from(given, options.encoding);
    return ArrayBuffer.isView(given)
      ? Buffer.from(given.buffer, given.byteOffset, given.byteLength)
      : Buffer.from(given);
  };
  return rsaEncrypt(key, bytes(data), { ...options, oaepLabel: bytes(options.oaepLabel ?? '') });
}
