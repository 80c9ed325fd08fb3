import { createHash, createHmac, pbkdf2Sync, randomBytes } from 'node:crypto';

/** Deriving a key takes milliseconds, and a pool logs in many times with the same salt. */
const saltedPasswords = new Map<string, Buffer>();

/** The client's side of SCRAM (RFC 5802) without channel binding. The server is not authenticated, as it is the user's own. */
export class ScramClient {
  private readonly algorithm: 'sha1' | 'sha256';
  private readonly password: string;
  private readonly bare: string;

  constructor(
    algorithm: ScramClient['algorithm'],
    user: string,
    password: string,
    nonce = randomBytes(18).toString('base64'),
  ) {
    this.algorithm = algorithm;
    this.password = password.normalize('NFKC');
    this.bare = `n=${user.replaceAll('=', '=3D').replaceAll(',', '=2C')},r=${nonce}`;
  }

  get firstMessage(): string {
    return `n,,${this.bare}`;
  }

  finalMessage(serverFirst: string): string {
    const { algorithm, password } = this;
    const [, nonce, salt = '', iterations] = /r=([^,]*),s=([^,]*),i=(\d+)/.exec(serverFirst) ?? [];
    const hmac = (key: Buffer, text: string): Buffer => createHmac(algorithm, key).update(text).digest();
    const cacheKey = JSON.stringify([algorithm, password, salt, iterations]);
    const salted =
      saltedPasswords.get(cacheKey) ??
      pbkdf2Sync(
        password,
        Buffer.from(salt, 'base64'),
        Number(iterations),
        algorithm === 'sha1' ? 20 : 32,
        algorithm,
      );
    saltedPasswords.set(cacheKey, salted);
    const clientKey = hmac(salted, 'Client Key');
    const withoutProof = `c=biws,r=${nonce}`;
    const signature = hmac(
      createHash(algorithm).update(clientKey).digest(),
      `${this.bare},${serverFirst},${withoutProof}`,
    );
    const proof = Buffer.from(clientKey.map((byte, at) => byte ^ (signature[at] ?? 0)));
    return `${withoutProof},p=${proof.toString('base64')}`;
  }
}
