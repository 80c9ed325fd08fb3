import type { X509Certificate } from 'node:crypto';

/** The kind of node that a certificate identifies: a controller, or a member of a user's own Raft cluster. */
export type Role = 'controller' | 'member';

/** The identity of a controller or member, as stated in its certificate. */
export interface PeerIdentity {
  readonly role: Role;
  /** The node's SPIFFE id, such as `spiffe://example.org/controller/ctrl1`. */
  readonly uri: string;
  /**
   * The trust domain of the SPIFFE id. All controllers of one trust domain form one deployment, and so do all
   * members.
   */
  readonly trustDomain: string;
  readonly id: string;
}

/** Matches the SPIFFE id of a controller, in OpenZiti's form, or that of a member. */
const PEER = /^URI:(spiffe:\/\/([a-z0-9._-]{1,255})\/(controller|member)\/([A-Za-z0-9._-]{1,255}))$/;

/**
 * Matches the SPIFFE ids that may change membership and leadership: those of controllers and operators. Other
 * certificate holders may only read and write.
 */
const OPERATOR = /^URI:spiffe:\/\/([a-z0-9._-]{1,255})\/(?:controller|operator)\/[A-Za-z0-9._-]{1,255}$/;

/**
 * Returns the peer identity in a certificate's only URI, as SPIFFE specifies, or null if the certificate is
 * not a controller's or member's.
 */
export function identityIn(certificate: Pick<X509Certificate, 'subjectAltName'>): PeerIdentity | null {
  const [, whole, trustDomain, role, id] = PEER.exec(uriIn(certificate) ?? '') ?? [];
  return whole === undefined || trustDomain === undefined || id === undefined
    ? null
    : { role: role as Role, uri: whole, trustDomain, id };
}

/** Returns whether a certificate belongs to an operator or a controller of this trust domain. */
export function isOperator(
  certificate: Pick<X509Certificate, 'subjectAltName'>,
  trustDomain: string,
): boolean {
  return OPERATOR.exec(uriIn(certificate) ?? '')?.[1] === trustDomain;
}

/**
 * Returns the trust domain that a certificate names, unless it also names one of `accepted`. Returns null for a
 * certificate without a SPIFFE id. An entry of `accepted` is a name or a SPIFFE id, in any letter case.
 */
export function foreignDomainIn(
  { subjectAltName = '' }: Pick<X509Certificate, 'subjectAltName'>,
  accepted: readonly string[],
): string | null {
  // Node escapes the commas in a name, and then quotes it.
  const named = subjectAltName
    .split(', ')
    .flatMap((name) => /^URI:"?spiffe:\/\/([^/"]*)/i.exec(name)?.[1]?.toLowerCase() ?? []);
  const domains = accepted.map((each) => each.toLowerCase().replace(/^spiffe:\/\/|\/$/g, ''));
  return named.some((each) => domains.includes(each)) ? null : (named[0] ?? null);
}

/** Returns a certificate's only URI name, with Node's `URI:` prefix, or null if it has none or several. */
function uriIn({ subjectAltName }: Pick<X509Certificate, 'subjectAltName'>): string | null {
  // Node quotes a name that contains separators. Such a name could be misread as several names, so it is
  // rejected.
  if (subjectAltName === undefined || subjectAltName.includes('"')) return null;
  const [uri, ...others] = subjectAltName.split(', ').filter((name) => name.startsWith('URI:'));
  return uri === undefined || others.length > 0 ? null : uri;
}
