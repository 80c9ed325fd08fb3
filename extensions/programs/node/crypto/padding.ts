import crypto from 'node:crypto';
import type { KeyObject } from 'node:crypto';
import { elementAt } from './der.ts';

const { RSA_NO_PADDING } = crypto.constants;

/** XORs a block with the MGF1 mask of `seed`. */
export function applyMgf1Mask(block: Buffer, seed: Buffer, hash: string): Buffer {
  const parts: Buffer[] = [];
  for (let maskLength = 0; maskLength < block.length; maskLength += parts.at(-1)?.length ?? 1) {
    const counter = Buffer.alloc(4);
    counter.writeUInt32BE(parts.length);
    parts.push(crypto.createHash(hash).update(seed).update(counter).digest());
  }
  const mask = Buffer.concat(parts);
  return Buffer.from(block.map((byte, at) => byte ^ (mask[at] ?? 0)));
}

/** RSA without padding: signs with a private key, encrypts with a public one. */
export function rawRsa(key: KeyObject, block: Buffer): Buffer {
  const { modulusLength = 0 } = key.asymmetricKeyDetails ?? {};
  const whole = Buffer.concat([Buffer.alloc(Math.ceil(modulusLength / 8) - block.length), block]);
  const usable = key.asymmetricKeyType === 'rsa' ? key : toPlainRsaKey(key);
  const options = { key: usable, padding: RSA_NO_PADDING };
  return key.type === 'private'
    ? crypto.privateEncrypt(options, whole)
    : crypto.publicEncrypt(options, whole);
}

/** Converts an RSA-PSS key to an unrestricted RSA key. */
function toPlainRsaKey(key: KeyObject): KeyObject {
  const der = key.export({ type: 'pkcs8', format: 'der' });
  return crypto.createPrivateKey({ key: elementAt(der, 0, 2).content, format: 'der', type: 'pkcs1' });
}
