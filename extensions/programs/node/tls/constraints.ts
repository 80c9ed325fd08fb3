import type { X509Certificate } from 'node:crypto';
import { elementAt, parseElements } from '../crypto/der.ts';
import { unsupported } from '../unsupported/unsupported.ts';

/** The tag of a certificate's list of extensions. */
const EXTENSIONS = 0xa3;
/** The object identifiers of RFC 5280, in DER. */
const [BASIC_CONSTRAINTS, NAME_CONSTRAINTS] = ['551d13', '551d1e'];

function extensionOf({ raw }: X509Certificate, id: string): Buffer | undefined {
  const list = parseElements(elementAt(raw, 0, 0).content).find(({ tag }) => tag === EXTENSIONS);
  return (list === undefined ? [] : parseElements(elementAt(list.content, 0).content))
    .map(({ content }) => parseElements(content))
    .find(([name]) => name?.content.toString('hex') === id)
    ?.at(-1)?.content;
}

/** Whether a CA of a chain, which has its leaf first, has more CAs below it than it allows. */
export function exceedsPathLength(chain: readonly X509Certificate[]): boolean {
  return chain.some((each, at) => {
    const constraints = at < 2 ? undefined : extensionOf(each, BASIC_CONSTRAINTS);
    const [, limit] = constraints === undefined ? [] : parseElements(elementAt(constraints, 0).content);
    const below = chain.slice(1, at).filter(({ subject, issuer }) => subject !== issuer);
    return limit !== undefined && below.length > limit.content.readUIntBE(0, limit.content.length);
  });
}

/** Ends the run if a CA of a chain restricts the names that it may certify. */
export function refuseNameConstraints([, ...issuers]: readonly X509Certificate[]): void {
  if (issuers.some((each) => extensionOf(each, NAME_CONSTRAINTS) !== undefined))
    unsupported(
      'a CA with name constraints',
      'Use a CA without them in the simulation.',
      refuseNameConstraints,
    );
}
