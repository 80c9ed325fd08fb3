import { X509Certificate } from 'node:crypto';
import { expect, it } from 'vitest';
import { certificateFiles } from '../../testing/certificates.ts';
import { certificateOf, chainProblem, withIssuers } from './certificate-chain.ts';

const named = (name: string) => new X509Certificate(certificateFiles[`certificates/${name}.pem`] ?? '');
const [expired, authority] = [named('expired'), named('authority')];
const trust = { trusted: [authority], revocations: [] };

it('accepts a certificate from the first to the last instant of its validity', () => {
  const times = [Date.UTC(2000) - 1, Date.UTC(2000), Date.UTC(2001), Date.UTC(2001) + 1];
  expect(times.map((now) => chainProblem([expired], trust, 'server', now))).toEqual([
    'CERT_NOT_YET_VALID',
    null,
    null,
    'CERT_HAS_EXPIRED',
  ]);
});

it('rejects a certificate with a damaged signature', () => {
  const damaged = new X509Certificate(
    expired.raw.map((byte, at, { length }) => (at === length - 1 ? byte ^ 1 : byte)),
  );
  expect(chainProblem([damaged], trust, 'server', Date.UTC(2000))).toBe('CERT_SIGNATURE_FAILURE');
});

it('links a certificate to its known issuers, and a root to itself', () => {
  const leaf = named('chained');
  const [, ...issuers] = withIssuers([leaf], [expired, authority, named('intermediate')]);
  const linked = certificateOf(leaf, issuers);
  for (const [depth, name] of ['server', 'Test intermediate', 'Test authority', 'Test authority'].entries())
    expect(linked).toHaveProperty(`${'issuerCertificate.'.repeat(depth)}subject.CN`, name);
  expect(certificateOf(leaf, [])).not.toHaveProperty('issuerCertificate');
});
