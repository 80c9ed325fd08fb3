import type { X509Certificate } from 'node:crypto';
import { SEQUENCE, elementAt, parseElements } from '../crypto/der.ts';

/** A certificate revocation list (CRL). */
export interface RevocationList {
  /** The issuer's name, in DER. */
  readonly issuer: Buffer;
  readonly serialNumbers: readonly Buffer[];
}

/** Parses the `crl` option, which Node has validated. */
export function parseRevocationLists(given: unknown): readonly RevocationList[] {
  return [given].flat().map((each) => {
    const pem = typeof each === 'string' ? each : Buffer.from(each as Uint8Array).toString();
    const [, content = ''] = /-----BEGIN X509 CRL-----([^-]*)/.exec(pem) ?? [];
    const fields = parseElements(elementAt(Buffer.from(content, 'base64'), 0, 0).content);
    const [, issuer, revoked] = fields.filter(({ tag }) => tag === SEQUENCE);
    const entries = revoked === undefined ? [] : parseElements(revoked.content);
    return {
      issuer: issuer?.whole ?? Buffer.alloc(0),
      serialNumbers: entries.map((entry) => elementAt(entry.content, 0).content),
    };
  });
}

/** The tag of a certificate's version field, which v1 certificates lack. */
const VERSION = 0xa0;

/**
 * Checks a certificate chain against revocation lists, and returns the error code or null. Once any list is
 * given, each CA of the chain needs one. The lists' dates and signatures are not checked.
 */
export function revocationProblem(
  chain: readonly X509Certificate[],
  lists: readonly RevocationList[],
): 'CERT_REVOKED' | 'UNABLE_TO_GET_CRL' | null {
  const problems = (lists.length === 0 ? [] : chain).map(({ raw }) => {
    const [serial, , issuer] = parseElements(elementAt(raw, 0, 0).content).filter(
      ({ tag }) => tag !== VERSION,
    );
    const own = lists.filter((list) => issuer?.whole.equals(list.issuer));
    if (own.length === 0) return 'UNABLE_TO_GET_CRL';
    const numbers = own.flatMap(({ serialNumbers }) => serialNumbers);
    return numbers.some((each) => serial?.content.equals(each)) ? 'CERT_REVOKED' : null;
  });
  return problems.findLast((each) => each !== null) ?? null;
}
