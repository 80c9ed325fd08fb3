import { writeCertificates } from '../certificates/write-certificates.ts';

/**
 * Writes test certificates into a folder: `NAME.pem` and `NAME.key` for each member, valid for 90 days, and their CA
 * certificate, `ca.pem`.
 *
 * ```ts
 * await createIdentities('keys', ['a', 'b', 'c']);
 * ```
 */
export async function createIdentities(folder: string, names: readonly string[]): Promise<void> {
  await writeCertificates(folder, new Map(names.map((name) => [name, `spiffe://localhost/member/${name}`])));
}
