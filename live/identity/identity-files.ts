import { X509Certificate, createPrivateKey } from 'node:crypto';
import { readFile } from 'node:fs/promises';
import { createSecureContext } from 'node:tls';
import { StartError } from '../start-error.ts';
import { identityIn } from './peer-identity.ts';
import type { PeerIdentity, Role } from './peer-identity.ts';
import { certificatesIn, isCutShort } from './pem.ts';

/** The files of an identity, in PEM. */
export interface IdentityFiles {
  readonly cert: string;
  /** Absent: it has one certificate for both. */
  readonly serverCert?: string;
  readonly key: string;
  /** The authorities that it trusts. */
  readonly ca: string;
}

/** What a listener shows, in PEM. */
export interface ServerCertificate {
  readonly cert: string;
  readonly key: string;
}

/** The certificates and the key of a controller or member, in PEM, and what they say. */
export interface LoadedIdentity extends PeerIdentity {
  readonly client: ServerCertificate;
  readonly server: ServerCertificate;
  readonly ca: string;
}

/**
 * Returns `known` itself if the files still have that.
 *
 * @throws {StartError} if a file cannot be read or is incomplete, or the certificate is not for this role
 */
export async function loadIdentity(
  files: IdentityFiles,
  role: Role = 'controller',
  known?: LoadedIdentity,
): Promise<LoadedIdentity> {
  const [cert, serverCert, key, ca] = await Promise.all(
    [files.cert, files.serverCert ?? files.cert, files.key, files.ca].map(textOf),
  );
  if (cert === undefined || serverCert === undefined || key === undefined || ca === undefined)
    throw new Error('every file has a text');
  if (
    cert === known?.client.cert &&
    serverCert === known.server.cert &&
    key === known.client.key &&
    ca === known.ca
  )
    return known;
  expectCertificates(files.cert, cert);
  expectCertificates(files.serverCert ?? files.cert, serverCert);
  expectCertificates(files.ca, ca);
  expectPair(files.cert, cert, files.key, key);
  expectPair(files.serverCert ?? files.cert, serverCert, files.key, key);
  const certificate = new X509Certificate(cert);
  const identity = identityIn(certificate);
  if (identity?.role !== role) {
    throw new StartError(
      `${files.cert} is not a ${role}'s certificate: its only URI has to be spiffe://TRUST-DOMAIN/${role}/ID, and its names are ${certificate.subjectAltName ?? 'none'}`,
    );
  }
  return { ...identity, client: { cert, key }, server: { cert: serverCert, key }, ca };
}

async function textOf(path: string): Promise<string> {
  try {
    return await readFile(path, 'utf8');
  } catch (error) {
    throw new StartError(`cannot read ${path}: ${(error as Error).message}`);
  }
}

/** @throws {StartError} if the text is no list of certificates */
function expectCertificates(file: string, text: string): void {
  try {
    if (certificatesIn(text).length > 0 && !isCutShort(text)) return;
  } catch (error) {
    throw new StartError(`${file} has a damaged certificate: ${(error as Error).message}`);
  }
  throw new StartError(`${file} has no certificate, or is truncated`);
}

/** @throws {StartError} if they are no certificate and its key */
function expectPair(certFile: string, cert: string, keyFile: string, key: string): void {
  try {
    createSecureContext({ cert, key });
    // That takes an empty key, and one of another kind.
    if (!new X509Certificate(cert).checkPrivateKey(createPrivateKey(key)))
      throw new Error('the key does not match');
  } catch (error) {
    throw new StartError(
      `${certFile} and ${keyFile} are not a matching certificate and key: ${(error as Error).message}`,
    );
  }
}
