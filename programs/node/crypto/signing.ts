import crypto from 'node:crypto';
import type { KeyObject } from 'node:crypto';
import { encryptedFor } from './encryption.ts';
import type { EncryptionOptions } from './encryption.ts';
import { isRandom, randomSignature } from './signatures.ts';
import type { SigningOptions } from './signatures.ts';
import { callbackify } from '../internal/callbackify.ts';

type Given = Parameters<typeof crypto.createPrivateKey>[0];
type Data = NodeJS.ArrayBufferView;

/** The options of a key given as `{ key, … }`. */
function optionsIn(given: unknown): object {
  return typeof given === 'object' && given !== null && 'key' in given ? given : {};
}

/** A `KeyObject` from any form of key that Node accepts; `read` parses encoded keys. */
function keyIn(given: unknown, read: (given: never) => KeyObject): KeyObject {
  const { key = given } = optionsIn(given) as { key?: unknown };
  if (key instanceof crypto.KeyObject) return key;
  return String(key) === '[object CryptoKey]'
    ? crypto.KeyObject.from(key as crypto.webcrypto.CryptoKey)
    : read(given as never);
}

/** Node's signature if it is deterministic; otherwise a new one with seeded randomness. */
function reproducible(made: Buffer, given: Given, hash: string, digest: () => Buffer): Buffer {
  const key = keyIn(given, crypto.createPrivateKey);
  const options = optionsIn(given) as SigningOptions;
  return isRandom(key, options) ? randomSignature(digest(), hash, key, options) : made;
}

const USUAL_HASH = 'sha256';

/** `dss1` is an alias of `sha1` in signatures. */
const hashCalled = (name: string): string => (/^dss1$/i.test(name) ? 'sha1' : name);

const viewOf = <D>(data: D | ArrayBuffer): D | Buffer =>
  data instanceof ArrayBuffer ? Buffer.from(data) : data;

function signed(algorithm: string | null | undefined, data: Data, given: Given): Buffer {
  const made = crypto.sign(algorithm, data, given);
  const hash = hashCalled(algorithm ?? USUAL_HASH);
  return reproducible(made, given, hash, () => crypto.createHash(hash).update(viewOf(data)).digest());
}

/** `crypto.sign`. */
export function sign(...given: unknown[]): unknown {
  return given.length > 3 && given[3] !== undefined
    ? callbackify(signed, crypto.sign)(...given)
    : signed(...(given as Parameters<typeof signed>));
}

/** `crypto.createSign`. */
export function createSign(...given: Parameters<typeof crypto.createSign>): crypto.Sign {
  const signer = crypto.createSign(...given);
  const hash = hashCalled(given[0]);
  const seen = crypto.createHash(hash);
  const update = signer.update.bind(signer) as (...data: unknown[]) => unknown;
  const finish = signer.sign.bind(signer) as (key: Given) => Buffer;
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
      value(key: Given, encoding?: BufferEncoding) {
        const made = finish(key);
        const signature = reproducible(made, key, hash, () => seen.digest());
        return encoding && (encoding as string) !== 'buffer' ? signature.toString(encoding) : signature;
      },
    },
  });
}

/** `crypto.publicEncrypt`. */
export function publicEncrypt(given: never, data: Data | string): Buffer {
  // Node validates the arguments.
  crypto.publicEncrypt(given, data as Data);
  const found = keyIn(given, crypto.createPublicKey);
  const key = found.type === 'private' ? crypto.createPublicKey(found) : found;
  const options = optionsIn(given) as EncryptionOptions & { encoding?: BufferEncoding };
  const bytes = (given: Data | ArrayBuffer | string): Buffer => {
    if (typeof given === 'string') return Buffer.from(given, options.encoding);
    return ArrayBuffer.isView(given)
      ? Buffer.from(given.buffer, given.byteOffset, given.byteLength)
      : Buffer.from(given);
  };
  return encryptedFor(key, bytes(data), { ...options, oaepLabel: bytes(options.oaepLabel ?? '') });
}
