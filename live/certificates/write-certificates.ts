import { randomBytes } from 'node:crypto';
import { mkdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { issueCertificate } from './issue-certificate.ts';
import type { Authority } from './issue-certificate.ts';

/** Certificates for trying things out end after this time. */
const LIFETIME_MS = 90 * 24 * 60 * 60 * 1000;

/** Before the runs of the simulator begin, in January 2026. */
const FROM = new Date('2025-12-01');

const LOOPBACK = ['localhost', '127.0.0.1'];

/**
 * Writes certificates for this machine into a folder, `NAME.pem` with the key `NAME.key`, and that of their authority, `ca.pem`,
 * whose key is not kept. `uris`: by name, the URI of each.
 */
export async function writeCertificates(folder: string, uris: ReadonlyMap<string, string>): Promise<void> {
  await mkdir(folder, { recursive: true });
  const dates = { from: FROM, to: new Date(Date.now() + LIFETIME_MS) };
  // TLS looks an authority up by its name, and one file has two of them while they are rotated.
  const name = `Lockstep on this machine ${randomBytes(4).toString('hex')}`;
  const authority: Authority = { name, ...issueCertificate({ name, ...dates }) };
  await writeFile(join(folder, 'ca.pem'), authority.cert);
  for (const [name, uri] of uris) {
    const { cert, key } = issueCertificate({ name, subjects: [uri, ...LOOPBACK], ...dates }, authority);
    await writeFile(join(folder, `${name}.pem`), cert);
    await writeFile(join(folder, `${name}.key`), key, { mode: 0o600 });
  }
}
