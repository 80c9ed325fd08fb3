import { X509Certificate, createPrivateKey } from 'node:crypto';
import { readFile } from 'node:fs/promises';
import { createSecureContext } from 'node:tls';
import { StartError } from '../start-error.ts';
import { identityIn } from './peer-identity.ts';
import type { PeerIdentity, Role } from './peer-identity.ts';
import { certificatesIn, isTruncated } from './pem.ts';

/** The paths of the PEM files with a node's certificates and private key. */
export interface IdentityFiles {
  readonly cert: string;
  /**
   * The path of a separate server certificate. Default: `cert` is used as both client and server certificate.
   */
  readonly serverCert?: string;
  readonly key: string;
  /** The path of the file with the trusted CA certificates. */
  readonly ca: string;
}

/** A certificate and its private key, in PEM, as presented in a TLS handshake. */
export interface ServerCertificate {
  readonly cert: string;
  readonly key: string;
}

/** The certificates and key of a controller or member, in PEM, with the identity that they assert. */
export interface LoadedIdentity extends PeerIdentity {
  readonly client: ServerCertificate;
  readonly server: ServerCertificate;
  readonly ca: string;
}

/**
 * Reads and validates a node's certificates and key. Returns `known` itself if the files have not changed.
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

/**
 * Checks that a file's text consists of one or more complete certificates.
 *
 * @throws {StartError} if it does not
 */
function expectCertificates(file: string, text: string): void {
  try {
    if (certificatesIn(text).length > 0 && !isTruncated(text)) return;
  } catch (error) {
    throw new StartError(`${file} has a damaged certificate: ${(error as Error).message}`);
  }
  throw new StartError(`${file} has no certificate, or is truncated`);
}

/**
 * Checks that a private key belongs to a certificate.
 *
 * @throws {StartError} if it does not
 */
function expectPair(certFile: string, cert: string, keyFile: string, key: string): void {
  try {
    createSecureContext({ cert, key });
    // `createSecureContext` alone accepts an empty key, and a key of another type.
    if (!new X509Certificate(cert).checkPrivateKey(createPrivateKey(key)))
      throw new Error('the key does not match');
  } catch (error) {
    throw new StartError(
      `${certFile} and ${keyFile} are not a matching certificate and key: ${(error as Error).message}`,
    );
  }
}
