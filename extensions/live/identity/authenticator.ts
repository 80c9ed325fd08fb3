import { X509Certificate } from 'node:crypto';
import type { DetailedPeerCertificate, TLSSocket } from 'node:tls';
import { certificatesIn } from './pem.ts';

/** A certificate that a trusted CA has issued. */
export interface Verified {
  readonly certificate: X509Certificate;
  /** The time at which the certificate or one of its CAs expires, in milliseconds since 1970. */
  readonly expiresAt: number;
}

/** The other end of a TLS connection. It is anonymous unless it has shown a certificate that is valid now. */
export type Caller =
  | ({ readonly kind: 'verified' } & Verified)
  | {
      readonly kind: 'anonymous';
      readonly reason: string;
      /** The trust domain of a valid certificate that gives no rights here. */
      readonly foreignDomain?: string;
    };

/**
 * Derives callers from their certificates, for the HTTP API and for peer connections.
 *
 * Node's `socket.authorized` is necessary, but not sufficient. It is true for a resumed TLS 1.3 session that never had
 * a certificate, and it stays true after the certificate has expired, or has been replaced in a renegotiation.
 */
export class Authenticator {
  /**
   * The trusted CAs by fingerprint, and the intermediate CAs that callers have presented. The latter are remembered
   * because a resumed session has only the caller's own certificate.
   */
  private readonly authorities = new Map<string, Verified>();
  private readonly connections = new WeakMap<TLSSocket, Verified>();

  /** Creates an authenticator that trusts the CAs in a PEM text. */
  constructor(ca: string) {
    const trusted = certificatesIn(ca).map((certificate) => ({ certificate, expiresAt: endOf(certificate) }));
    for (const each of trusted)
      this.authorities.set(each.certificate.fingerprint256, verify(each.certificate, trusted) ?? each);
  }

  /** Returns who is at the other end of a connection now. Call it for each request, because certificates expire. */
  callerOf(socket: TLSSocket): Caller {
    if (!socket.authorized) return { kind: 'anonymous', reason: String(socket.authorizationError) };
    const verified = this.connections.get(socket) ?? this.verifyChain(chainOf(socket));
    if (verified === null) return { kind: 'anonymous', reason: 'UNABLE_TO_GET_ISSUER_CERT' };
    this.connections.set(socket, verified);
    const now = Date.now();
    if (now > verified.expiresAt) return { kind: 'anonymous', reason: 'CERT_HAS_EXPIRED' };
    if (now < Date.parse(verified.certificate.validFrom))
      return { kind: 'anonymous', reason: 'CERT_NOT_YET_VALID' };
    return { kind: 'verified', ...verified };
  }

  /** Returns an authenticator for a changed list of CAs. It keeps the intermediate CAs that those still vouch for. */
  renewed(ca: string): Authenticator {
    const next = new Authenticator(ca);
    for (const { certificate } of this.authorities.values()) next.addIntermediate(certificate);
    return next;
  }

  private verifyChain([own, ...issuers]: readonly DetailedPeerCertificate[]): Verified | null {
    if (own === undefined) return null;
    for (const { fingerprint256, raw } of issuers.reverse())
      if (!this.authorities.has(fingerprint256)) this.addIntermediate(new X509Certificate(raw));
    return (
      this.authorities.get(own.fingerprint256) ??
      verify(new X509Certificate(own.raw), [...this.authorities.values()])
    );
  }

  private addIntermediate(certificate: X509Certificate): void {
    const verified = certificate.ca ? verify(certificate, [...this.authorities.values()]) : null;
    if (verified !== null) this.authorities.set(certificate.fingerprint256, verified);
  }
}

/** Returns a certificate with its expiry if one of the authorities has signed it, and otherwise null. */
function verify(certificate: X509Certificate, authorities: readonly Verified[]): Verified | null {
  const issuers = authorities.filter(
    ({ certificate: issuer }) => certificate.checkIssued(issuer) && certificate.verify(issuer.publicKey),
  );
  if (issuers.length === 0) return null;
  // A CA that was renewed with the same key may be listed twice, so its latest expiry counts.
  const issuerEnd = Math.max(...issuers.map(({ expiresAt }) => expiresAt));
  return { certificate, expiresAt: Math.min(endOf(certificate), issuerEnd) };
}

/** Returns the certificate of a connection's other end, followed by its issuers. It is empty without a certificate. */
function chainOf(socket: TLSSocket): readonly DetailedPeerCertificate[] {
  const chain: DetailedPeerCertificate[] = [];
  // Node returns an empty object if there is no certificate, and a root CA is its own issuer.
  let next = socket.getPeerCertificate(true) as DetailedPeerCertificate | null | undefined;
  for (; next?.raw !== undefined && !chain.includes(next); next = next.issuerCertificate) chain.push(next);
  return chain;
}

function endOf({ validTo }: X509Certificate): number {
  return Date.parse(validTo);
}
