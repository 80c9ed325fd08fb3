import { createHash } from 'node:crypto';

/** The hash functions of Subresource Integrity, weakest first. */
const ALGORITHMS = ['sha256', 'sha384', 'sha512'];

const withoutPadding = (digest: string): string => digest.replace(/=+$/, '');

/** Whether a body has one of the strongest digests in the option `integrity` of `fetch`. Unknown algorithms do not count. */
export function hasIntegrity(body: Uint8Array, metadata: string): boolean {
  const digests = [...metadata.matchAll(/(?:^|\s)(sha\d+)-([^\s?]*)/gi)];
  const digestsOf = (algorithm: string): string[] =>
    digests.filter(([, name]) => name?.toLowerCase() === algorithm).map(([, , digest = '']) => digest);
  const strongest = ALGORITHMS.findLast((each) => digestsOf(each).length > 0);
  if (strongest === undefined) return true;
  const actual = createHash(strongest).update(body).digest();
  const forms = [withoutPadding(actual.toString('base64')), actual.toString('base64url')];
  return digestsOf(strongest).some((each) => forms.includes(withoutPadding(each)));
}
