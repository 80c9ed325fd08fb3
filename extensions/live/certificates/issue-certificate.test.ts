import { X509Certificate } from 'node:crypto';
import { describe, expect, it } from 'vitest';
import { integer } from './der.ts';
import { issueCertificate } from './issue-certificate.ts';

const DAY = 24 * 60 * 60 * 1000;
const from = new Date('2026-01-02T03:04:05Z');
const to = new Date(from.getTime() + DAY);

it.each([
  ['0000', '020100'],
  ['007f', '02017f'],
  ['0080', '02020080'],
  ['ff01', '020300ff01'],
])('encodes the integer %s in the shortest DER form', (digits, written) => {
  expect(integer(Buffer.from(digits, 'hex')).toString('hex')).toBe(written);
});

describe('an issued certificate', () => {
  const authority = { name: 'An authority', ...issueCertificate({ name: 'An authority', from, to }) };

  it('has the requested fields, and is signed by its certificate authority', () => {
    const subjects = ['spiffe://example.org/controller/ctrl1', 'localhost', '127.0.0.1'];
    const { cert } = issueCertificate({ name: 'ctrl1', subjects, from, to }, authority);
    const certificate = new X509Certificate(cert);
    const issuer = new X509Certificate(authority.cert);
    expect(certificate.subjectAltName).toBe(
      'URI:spiffe://example.org/controller/ctrl1, DNS:localhost, IP Address:127.0.0.1',
    );
    expect(certificate.subject).toBe('CN=ctrl1');
    expect(certificate.issuer).toBe('CN=An authority');
    expect([certificate.validFrom, certificate.validTo].map((date) => new Date(date))).toEqual([from, to]);
    expect(issuer.ca).toBe(true);
    expect(certificate.ca).toBe(false);
    expect(certificate.verify(issuer.publicKey)).toBe(true);
    expect(certificate.checkIssued(issuer)).toBe(true);
  });

  it('can expire after 2049, when years need four digits', () => {
    const late = new Date('2060-01-01T00:00:00Z');
    const { cert } = issueCertificate({ name: 'late', subjects: ['localhost'], from, to: late }, authority);
    expect(new Date(new X509Certificate(cert).validTo)).toEqual(late);
  });
});
