import { createHash, createHmac, pbkdf2Sync, randomBytes } from 'node:crypto';

/** Caches derived keys, because a derivation takes milliseconds and a pool logs in many times with the same salt. */
const saltedPasswords = new Map<string, Buffer>();

/** The client's side of SCRAM-SHA-256 (RFC 7677) without channel binding. The server is not authenticated, as it is the user's own. */
export class ScramClient {
  private readonly password: string;
  private readonly bare: string;

  constructor(user: string, password: string, nonce = randomBytes(18).toString('base64')) {
    this.password = password.normalize('NFKC');
    this.bare = `n=${user.replaceAll('=', '=3D').replaceAll(',', '=2C')},r=${nonce}`;
  }

  get firstMessage(): string {
    return `n,,${this.bare}`;
  }

  finalMessage(serverFirst: string): string {
    const { password } = this;
    const [, nonce, salt = '', iterations] = /r=([^,]*),s=([^,]*),i=(\d+)/.exec(serverFirst) ?? [];
    const hmac = (key: Buffer, text: string): Buffer => createHmac('sha256', key).update(text).digest();
    const cacheKey = JSON.stringify([password, salt, iterations]);
    const salted =
      saltedPasswords.get(cacheKey) ??
      pbkdf2Sync(password, Buffer.from(salt, 'base64'), Number(iterations), 32, 'sha256');
    saltedPasswords.set(cacheKey, salted);
    const clientKey = hmac(salted, 'Client Key');
    const withoutProof = `c=biws,r=${nonce}`;
    const signature = hmac(
      createHash('sha256').update(clientKey).digest(),
      `${this.bare},${serverFirst},${withoutProof}`,
    );
    const proof = Buffer.from(clientKey.map((byte, at) => byte ^ (signature[at] ?? 0)));
    return `${withoutProof},p=${proof.toString('base64')}`;
  }
}
