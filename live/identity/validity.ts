import type { X509Certificate } from 'node:crypto';
import type { LoadedIdentity } from './identity-files.ts';
import { certificatesIn } from './pem.ts';

/** When the certificates of an identity can be used, in milliseconds since 1970. */
export interface Validity {
  readonly from: number;
  /** The first expiry among them and their authorities. */
  readonly to: number;
  /** Whether they are of authorities that the identity itself trusts. */
  readonly isTrusted: boolean;
}

/** See {@link Validity}. */
export function validityOf({ client, server, ca }: LoadedIdentity): Validity {
  const authorities = certificatesIn(ca);
  const chains = [client.cert, server.cert].map(certificatesIn);
  const endOf = ({ validTo }: X509Certificate): number => Date.parse(validTo);
  // An authority that was renewed with its key may be there twice.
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
