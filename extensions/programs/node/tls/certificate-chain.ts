import { X509Certificate } from 'node:crypto';
import { revocationProblem } from './revocation.ts';
import type { RevocationList } from './revocation.ts';
import { exceedsPathLength, refuseNameConstraints } from './constraints.ts';

/** OpenSSL's certificate verification errors, by code. */
const VERIFY_ERRORS = {
  CERT_HAS_EXPIRED: 'certificate has expired',
  CERT_NOT_YET_VALID: 'certificate is not yet valid',
  CERT_REVOKED: 'certificate revoked',
  CERT_SIGNATURE_FAILURE: 'certificate signature failure',
  CRL_HAS_EXPIRED: 'CRL has expired',
  CRL_NOT_YET_VALID: 'CRL is not yet valid',
  CRL_SIGNATURE_FAILURE: 'CRL signature failure',
  DEPTH_ZERO_SELF_SIGNED_CERT: 'self-signed certificate',
  INVALID_CA: 'invalid CA certificate',
  INVALID_PURPOSE: 'unsuitable certificate purpose',
  PATH_LENGTH_EXCEEDED: 'path length constraint exceeded',
  SELF_SIGNED_CERT_IN_CHAIN: 'self-signed certificate in certificate chain',
  UNABLE_TO_GET_CRL: 'unable to get certificate CRL',
  UNABLE_TO_GET_ISSUER_CERT: 'unable to get issuer certificate',
  UNABLE_TO_GET_ISSUER_CERT_LOCALLY: 'unable to get local issuer certificate',
  UNABLE_TO_VERIFY_LEAF_SIGNATURE: 'unable to verify the first certificate',
} as const;

/** The code of a verification error. */
export type ChainProblem = keyof typeof VERIFY_ERRORS;

/** The extended key usage that a certificate is checked for. */
export type Purpose = 'server' | 'client';

const PURPOSES: Readonly<Record<Purpose, string>> = {
  server: '1.3.6.1.5.5.7.3.1',
  client: '1.3.6.1.5.5.7.3.2',
};

/** Node's error for a verification failure. */
export function chainError(code: ChainProblem, hint = ''): Error {
  return Object.assign(new Error(`${VERIFY_ERRORS[code]}${hint}`), { code });
}

/**
 * Cache of certificates by base64 DER. Parsing one takes longer than the rest of a handshake, and runs use the same
 * ones.
 */
const certificateCache = new Map<string, X509Certificate>();
const MAX_CACHED_CERTIFICATES = 1000;

/** Parses a certificate from base64 DER. */
export function parseCertificate(der: string): X509Certificate {
  const before = certificateCache.get(der);
  if (before !== undefined) return before;
  const certificate = new X509Certificate(Buffer.from(der, 'base64'));
  if (certificateCache.size === MAX_CACHED_CERTIFICATES) certificateCache.clear();
  certificateCache.set(der, certificate);
  return certificate;
}

/** All certificates in a PEM string. */
export function parsePemCertificates(pem: string): readonly X509Certificate[] {
  const blocks = pem.matchAll(/-----BEGIN (?:X509 |TRUSTED )?CERTIFICATE-----([^-]*)-----END /g);
  return [...blocks].map(([, content = '']) => parseCertificate(content.replace(/\s+/g, '')));
}

/** A certificate as `getPeerCertificate` returns it, with those of its issuers. */
export function certificateOf(own: X509Certificate, issuers: readonly X509Certificate[]): object {
  const certificate = own.toLegacyObject();
  const [issuer, ...others] = issuers;
  if (issuer !== undefined) Object.assign(certificate, { issuerCertificate: certificateOf(issuer, others) });
  else if (own.checkIssued(own)) Object.assign(certificate, { issuerCertificate: certificate });
  return certificate;
}

/** Extends a chain with the issuers of its last certificate that are among `authorities`. */
export function withIssuers(
  certificates: readonly X509Certificate[],
  authorities: readonly X509Certificate[],
): readonly X509Certificate[] {
  const last = certificates.at(-1);
  const issuer = authorities.find((each) => !certificates.includes(each) && last?.checkIssued(each));
  return issuer === undefined ? certificates : withIssuers([...certificates, issuer], authorities);
}

/** The trusted CAs and the CRLs of an endpoint. */
interface Trust {
  readonly trusted: readonly X509Certificate[];
  readonly revocations: readonly RevocationList[];
}

/**
 * Verifies the peer's chain, leaf first. Like OpenSSL it continues after an error, and reports the last: an expired
 * certificate from an unknown CA is reported as expired.
 *
 * @param now milliseconds since 1970
 */
export function chainProblem(
  sent: readonly [X509Certificate, ...X509Certificate[]],
  { trusted, revocations }: Trust,
  purpose: Purpose,
  now: number,
): ChainProblem | null {
  const { chain, problem } = buildChain(sent, trusted);
  const [own] = chain;
  // Without extended key usage, which Node calls `keyUsage`, a certificate is valid for any purpose.
  const uses = own.keyUsage as readonly string[] | undefined;
  const hasPurpose = uses === undefined || uses.includes(PURPOSES[purpose]);
  const hasInvalidIssuer = chain.some((each, at) => at > 0 && !each.ca);
  const content = contentProblem(chain, now);
  if (content !== null) return content;
  if (problem === 'UNABLE_TO_GET_ISSUER_CERT_LOCALLY' && chain.length === 1)
    return 'UNABLE_TO_VERIFY_LEAF_SIGNATURE';
  if (hasInvalidIssuer) return 'INVALID_CA';
  if (exceedsPathLength(chain)) return 'PATH_LENGTH_EXCEEDED';
  if (problem === null) refuseNameConstraints(chain);
  return hasPurpose ? (problem ?? revocationProblem(chain, revocations, now)) : 'INVALID_PURPOSE';
}

interface Chain {
  readonly chain: readonly [X509Certificate, ...X509Certificate[]];
  readonly problem: ChainProblem | null;
}

/** Builds the chain from the leaf to a self-signed certificate, as far as the issuers are known. */
function buildChain(
  [own, ...others]: readonly [X509Certificate, ...X509Certificate[]],
  authorities: readonly X509Certificate[],
): Chain {
  const chain: [X509Certificate, ...X509Certificate[]] = [own];
  const isTrusted = (certificate: X509Certificate): boolean =>
    authorities.some(({ raw }) => raw.equals(certificate.raw));
  for (let last = own; ;) {
    // A directly trusted certificate need not be a CA.
    if (last.checkIssued(last) || (last.subject === last.issuer && isTrusted(last))) {
      if (isTrusted(last)) return { chain, problem: null };
      const isAlone = chain.length === 1;
      return { chain, problem: isAlone ? 'DEPTH_ZERO_SELF_SIGNED_CERT' : 'SELF_SIGNED_CERT_IN_CHAIN' };
    }
    const isIssuer = (each: X509Certificate): boolean => !chain.includes(each) && last.checkIssued(each);
    const issuer = authorities.find(isIssuer) ?? others.find(isIssuer);
    if (issuer === undefined) {
      const wasKnown = chain.length > 1 && isTrusted(last);
      return {
        chain,
        problem: wasKnown ? 'UNABLE_TO_GET_ISSUER_CERT' : 'UNABLE_TO_GET_ISSUER_CERT_LOCALLY',
      };
    }
    chain.push(issuer);
    last = issuer;
  }
}

/** Checks validity dates and signatures, leaf first. */
function contentProblem(chain: readonly X509Certificate[], now: number): ChainProblem | null {
  for (const [at, each] of chain.entries()) {
    if (now > Date.parse(each.validTo)) return 'CERT_HAS_EXPIRED';
    if (now < Date.parse(each.validFrom)) return 'CERT_NOT_YET_VALID';
    const issuer = chain[at + 1];
    if (issuer !== undefined && !each.verify(issuer.publicKey)) return 'CERT_SIGNATURE_FAILURE';
  }
  return null;
}
