import { X509Certificate } from 'node:crypto';
import { mkdtemp, readFile, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { writeCertificates } from './write-certificates.ts';

it('gives each CA a distinct name, so that TLS can distinguish two of them in one file', async () => {
  const folder = await mkdtemp(join(tmpdir(), 'lockstep-certificates-'));
  onTestFinished(() => rm(folder, { recursive: true }));
  const read = async (path: string): Promise<X509Certificate> =>
    new X509Certificate(await readFile(join(folder, path)));
  for (const name of ['old', 'new'])
    await writeCertificates(join(folder, name), new Map([['a', 'spiffe://localhost/member/a']]));
  const certificate = await read('new/a.pem');
  expect(certificate.checkIssued(await read('new/ca.pem'))).toBe(true);
  expect(certificate.checkIssued(await read('old/ca.pem'))).toBe(false);
});
