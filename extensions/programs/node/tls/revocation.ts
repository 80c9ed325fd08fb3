import { constants, verify } from 'node:crypto';
import type { X509Certificate } from 'node:crypto';
import { SEQUENCE, elementAt, parseElements } from '../crypto/der.ts';
import type { Element } from '../crypto/der.ts';

/** A certificate revocation list (CRL). */
export interface RevocationList {
  /** The issuer's name, in DER. */
  readonly issuer: Buffer;
  readonly serialNumbers: readonly Buffer[];
  /** The start and the end of its validity, in milliseconds since 1970. */
  readonly from: number;
  readonly to: number;
  readonly signed: Buffer;
  readonly signature: Buffer;
}

const [UTC_TIME, GENERALIZED_TIME] = [0x17, 0x18];

function timeOf({ tag, content }: Element): number {
  const digits = String(content);
  const century = tag === GENERALIZED_TIME ? '' : digits < '50' ? '20' : '19';
  return Date.parse((century + digits).replace(/^(.{4})(..)(..)(..)(..)/, '$1-$2-$3T$4:$5:'));
}

/** Parses the `crl` option, which Node has validated. */
export function parseRevocationLists(given: unknown): readonly RevocationList[] {
  return [given].flat().map((each) => {
    const pem = typeof each === 'string' ? each : Buffer.from(each as Uint8Array).toString();
    const [, content = ''] = /-----BEGIN X509 CRL-----([^-]*)/.exec(pem) ?? [];
    const der = Buffer.from(content, 'base64');
    const fields = parseElements(elementAt(der, 0, 0).content);
    const [from = 0, to = Infinity] = fields
      .filter(({ tag }) => tag === UTC_TIME || tag === GENERALIZED_TIME)
      .map(timeOf);
    const [, issuer, revoked] = fields.filter(({ tag }) => tag === SEQUENCE);
    const entries = revoked === undefined ? [] : parseElements(revoked.content);
    return {
      issuer: issuer?.whole ?? Buffer.alloc(0),
      serialNumbers: entries.map((entry) => elementAt(entry.content, 0).content),
      from,
      to,
      signed: elementAt(der, 0, 0).whole,
      // The first byte of a bit string counts its unused bits.
      signature: elementAt(der, 0, 2).content.subarray(1),
    };
  });
}

type RevocationProblem =
  | 'CERT_REVOKED'
  | 'UNABLE_TO_GET_CRL'
  | `CRL_${'SIGNATURE_FAILURE' | 'NOT_YET_VALID' | 'HAS_EXPIRED'}`;

/** The tag of a certificate's version field, which v1 certificates lack. */
const VERSION = 0xa0;

/**
 * Checks a certificate chain against revocation lists, and returns the error code or null. Once any list is
 * given, each CA of the chain needs one.
 */
export function revocationProblem(
  chain: readonly X509Certificate[],
  lists: readonly RevocationList[],
  now: number,
): RevocationProblem | null {
  const problems = (lists.length === 0 ? [] : chain).map(({ raw }, at): RevocationProblem | null => {
    const [serial, , issuer] = parseElements(elementAt(raw, 0, 0).content).filter(
      ({ tag }) => tag !== VERSION,
    );
    const own = lists.filter((list) => issuer?.whole.equals(list.issuer));
    if (own.length === 0) return 'UNABLE_TO_GET_CRL';
    const numbers = own.flatMap(({ serialNumbers }) => serialNumbers);
    if (numbers.some((each) => serial?.content.equals(each))) return 'CERT_REVOKED';
    const signer = chain[at + 1] ?? chain[at];
    if (signer !== undefined && !own.some((list) => isSignedBy(list, signer))) return 'CRL_SIGNATURE_FAILURE';
    if (own.every(({ from }) => now < from)) return 'CRL_NOT_YET_VALID';
    return own.some(({ from, to }) => from <= now && now <= to) ? null : 'CRL_HAS_EXPIRED';
  });
  return problems.findLast((each) => each !== null) ?? null;
}

/** Tries each usual algorithm, which is shorter than decoding the one that the list names. */
function isSignedBy({ signed, signature }: RevocationList, { publicKey: key }: X509Certificate): boolean {
  const type = key.asymmetricKeyType ?? '';
  if (!/^(?:rsa|ec$|dsa)/.test(type)) return verify(null, signed, key, signature);
  const keys = type === 'rsa' ? [{ key }, { key, padding: constants.RSA_PKCS1_PSS_PADDING }] : [{ key }];
  return ['sha256', 'sha384', 'sha512', 'sha224', 'sha1'].some((hash) =>
    keys.some((each) => verify(hash, signed, each, signature)),
  );
}
