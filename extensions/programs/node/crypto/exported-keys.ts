import crypto from 'node:crypto';
import { elementAt } from './der.ts';
import { bytesToBigInt } from './numbers.ts';
import { seededBytes } from './seeded-bytes.ts';

/** The options of `KeyObject.export`. */
export interface Encoding {
  readonly type?: string;
  readonly format?: string;
  readonly cipher?: string;
  readonly passphrase?: string | Buffer;
}

/** Exports a private key, given Node's `export` for it. With a passphrase, the salt and IV come from the seed. */
export function exportPrivateKey(
  exportAs: (encoding: object) => Buffer | string,
  encoding: Encoding,
): Buffer | string {
  const example = exportAs(encoding);
  const { type, format, cipher, passphrase } = Object(encoding) as Encoding;
  if (cipher === undefined || cipher === null || passphrase === undefined) return example;
  const { name = cipher, keyLength = 0 } = crypto.getCipherInfo(cipher) ?? {};
  const secret = Buffer.from(passphrase);
  if (type !== 'pkcs8')
    return encryptLegacyPem(exportAs({ type, format: 'der' }), String(example), secret, name);
  const der = exportAs({ type, format: 'der', cipher, passphrase }) as Buffer;
  const [salt, rounds] = [elementAt(der, 0, 0, 1, 0, 1, 0), elementAt(der, 0, 0, 1, 0, 1, 1)];
  const iv = elementAt(der, 0, 0, 1, 1, 1);
  salt.content.set(seededBytes(salt.content.length));
  iv.content.set(seededBytes(iv.content.length));
  const derived = crypto.pbkdf2Sync(
    secret,
    salt.content,
    Number(bytesToBigInt(rounds.content)),
    keyLength,
    'sha256',
  );
  const plain = exportAs({ type, format: 'der' });
  elementAt(der, 0, 1).content.set(encrypt(plain, name, derived, iv.content));
  return format === 'der' ? der : pem('ENCRYPTED PRIVATE KEY', [], der);
}

function encrypt(plain: Buffer | string, cipher: string, key: Buffer, iv: Buffer): Buffer {
  const encryptor = crypto.createCipheriv(cipher, key, iv);
  return Buffer.concat([encryptor.update(plain), encryptor.final()]);
}

/**
 * Encrypts a key in the legacy PEM format that predates PKCS #8, in which the `DEK-Info` header holds the
 * cipher and the IV.
 */
function encryptLegacyPem(plain: Buffer | string, example: string, secret: Buffer, cipher: string): string {
  const { keyLength = 0, ivLength = 0 } = crypto.getCipherInfo(cipher) ?? {};
  const iv = seededBytes(ivLength);
  let key = Buffer.alloc(0);
  let last = key;
  while (key.length < keyLength) {
    last = crypto.createHash('md5').update(last).update(secret).update(iv.subarray(0, 8)).digest();
    key = Buffer.concat([key, last]);
  }
  const [, label = ''] = /-----BEGIN (.*)-----/.exec(example) ?? [];
  const head = [
    'Proc-Type: 4,ENCRYPTED',
    `DEK-Info: ${cipher.toUpperCase()},${iv.toString('hex').toUpperCase()}`,
    '',
  ];
  return pem(label, head, encrypt(plain, cipher, key.subarray(0, keyLength), iv));
}

function pem(label: string, head: readonly string[], content: Buffer): string {
  const lines = content.toString('base64').match(/.{1,64}/g) ?? [];
  return [`-----BEGIN ${label}-----`, ...head, ...lines, `-----END ${label}-----`, ''].join('\n');
}
