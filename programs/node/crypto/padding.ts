import crypto from 'node:crypto';
import type { KeyObject } from 'node:crypto';
import { elementAt } from './der.ts';

const { RSA_NO_PADDING } = crypto.constants;

/** Changes each byte of a block by one that follows from the seed (MGF1). */
export function masked(block: Buffer, seed: Buffer, hash: string): Buffer {
  const parts: Buffer[] = [];
  for (let made = 0; made < block.length; made += parts.at(-1)?.length ?? 1) {
    const counter = Buffer.alloc(4);
    counter.writeUInt32BE(parts.length);
    parts.push(crypto.createHash(hash).update(seed).update(counter).digest());
  }
  const mask = Buffer.concat(parts);
  return Buffer.from(block.map((byte, at) => byte ^ (mask[at] ?? 0)));
}

/** What RSA makes of a block that is as long as the key: with a private key a signature, and else something that only its owner reads. */
export function rawRsa(key: KeyObject, block: Buffer): Buffer {
  const { modulusLength = 0 } = key.asymmetricKeyDetails ?? {};
  const whole = Buffer.concat([Buffer.alloc(Math.ceil(modulusLength / 8) - block.length), block]);
  const usable = key.asymmetricKeyType === 'rsa' ? key : withoutRules(key);
  const options = { key: usable, padding: RSA_NO_PADDING };
  return key.type === 'private'
    ? crypto.privateEncrypt(options, whole)
    : crypto.publicEncrypt(options, whole);
}

/** A key that may only be used with PSS, as one that may be used for everything. */
function withoutRules(key: KeyObject): KeyObject {
  const der = key.export({ type: 'pkcs8', format: 'der' });
  return crypto.createPrivateKey({ key: elementAt(der, 0, 2).content, format: 'der', type: 'pkcs1' });
}
