import crypto from 'node:crypto';
import type { KeyObject } from 'node:crypto';
import { applyMgf1Mask, rawRsa } from './padding.ts';
import { seededBytes } from './seeded-bytes.ts';

/** RSA padding options. */
export interface EncryptionOptions {
  readonly padding?: number;
  readonly oaepHash?: string;
  /** The hash of the mask. Default: `oaepHash`. */
  readonly mgf1Hash?: string;
  readonly oaepLabel?: NodeJS.ArrayBufferView | ArrayBuffer;
}

const { RSA_PKCS1_PADDING, RSA_PKCS1_OAEP_PADDING } = crypto.constants;

/** RSA public-key encryption, with seeded random padding. */
export function rsaEncrypt(key: KeyObject, message: Buffer, options: EncryptionOptions): Buffer {
  const { padding = RSA_PKCS1_OAEP_PADDING, oaepHash = 'sha1', oaepLabel = Buffer.alloc(0) } = options;
  const size = Math.ceil((key.asymmetricKeyDetails?.modulusLength ?? 0) / 8);
  if (padding === RSA_PKCS1_PADDING) {
    // A zero byte would terminate the random padding.
    const filling = seededBytes(size - message.length - 3).map((byte) => (byte === 0 ? 1 : byte));
    return rawRsa(key, Buffer.concat([Buffer.from([2]), filling, Buffer.alloc(1), message]));
  }
  if (padding !== RSA_PKCS1_OAEP_PADDING) return rawRsa(key, message);
  const { mgf1Hash = oaepHash } = options;
  const label = ArrayBuffer.isView(oaepLabel) ? oaepLabel : new Uint8Array(oaepLabel);
  const head = crypto.createHash(oaepHash).update(label).digest();
  const filling = Buffer.alloc(size - message.length - 2 * head.length - 2);
  const seed = seededBytes(head.length);
  const block = applyMgf1Mask(Buffer.concat([head, filling, Buffer.from([1]), message]), seed, mgf1Hash);
  return rawRsa(key, Buffer.concat([applyMgf1Mask(seed, block, mgf1Hash), block]));
}
