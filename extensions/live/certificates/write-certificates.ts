import { randomBytes } from 'node:crypto';
import { mkdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { issueCertificate } from './issue-certificate.ts';
import type { Authority } from './issue-certificate.ts';

/** The lifetime of generated test certificates: 90 days, in milliseconds. */
const LIFETIME_MS = 90 * 24 * 60 * 60 * 1000;

/** The start of the certificates' validity. It precedes January 2026, when simulated runs begin. */
const FROM = new Date('2025-12-01');

const LOOPBACK = ['localhost', '127.0.0.1'];

/**
 * Writes test certificates for this machine into a folder: `NAME.pem` and `NAME.key` for each entry of
 * `uris`, which maps names to URIs, and their CA certificate, `ca.pem`. The CA's key is discarded.
 */
export async function writeCertificates(folder: string, uris: ReadonlyMap<string, string>): Promise<void> {
  await mkdir(folder, { recursive: true });
  const dates = { from: FROM, to: new Date(Date.now() + LIFETIME_MS) };
  // The name is unique because TLS looks up a CA by name, and one file holds two CAs during a rotation.
  const name = `Lockstep on this machine ${randomBytes(4).toString('hex')}`;
  const authority: Authority = { name, ...issueCertificate({ name, ...dates }) };
  await writeFile(join(folder, 'ca.pem'), authority.cert);
  for (const [name, uri] of uris) {
    const { cert, key } = issueCertificate({ name, subjects: [uri, ...LOOPBACK], ...dates }, authority);
    await writeFile(join(folder, `${name}.pem`), cert);
    await writeFile(join(folder, `${name}.key`), key, { mode: 0o600 });
  }
}
