import type { X509Certificate } from 'node:crypto';
import type { LoadedIdentity } from './identity-files.ts';
import { certificatesIn } from './pem.ts';

/** The period in which an identity's certificates are valid, in milliseconds since 1970. */
export interface Validity {
  readonly from: number;
  /** The earliest expiry among the certificates and their CAs. */
  readonly to: number;
  /** Whether the certificates were issued by CAs that the identity itself trusts. */
  readonly isTrusted: boolean;
}

/**
 * Returns the period in which an identity's certificates are valid, and whether its own CA file trusts them.
 */
export function validityOf({ client, server, ca }: LoadedIdentity): Validity {
  const authorities = certificatesIn(ca);
  const chains = [client.cert, server.cert].map(certificatesIn);
  const endOf = ({ validTo }: X509Certificate): number => Date.parse(validTo);
  // A CA that was renewed with the same key may be listed twice, so its latest expiry counts.
  const issuerEnds = chains.map((chain) =>
    authorities
      .filter((authority) =>
        chain.some((each) => each.checkIssued(authority) && each.verify(authority.publicKey)),
      )
      .map(endOf),
  );
  return {
    from: Math.max(...chains.flat().map(({ validFrom }) => Date.parse(validFrom))),
    to: Math.min(
      ...chains.flat().map(endOf),
      ...issuerEnds.flatMap((ends) => (ends.length === 0 ? [] : Math.max(...ends))),
    ),
    isTrusted: issuerEnds.every((ends) => ends.length > 0),
  };
}
