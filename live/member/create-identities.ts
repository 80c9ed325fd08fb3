import { writeCertificates } from '../certificates/write-certificates.ts';

/**
 * Writes what members need to try things out on one machine into a folder: for each a certificate of 90 days, `NAME.pem`, with its
 * key, `NAME.key`, and the certificate of their authority, `ca.pem`.
 *
 * ```ts
 * await createIdentities('keys', ['a', 'b', 'c']);
 * ```
 */
export async function createIdentities(folder: string, names: readonly string[]): Promise<void> {
  await writeCertificates(folder, new Map(names.map((name) => [name, `spiffe://localhost/member/${name}`])));
}
