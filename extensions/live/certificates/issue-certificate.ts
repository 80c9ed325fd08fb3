import { createPrivateKey, generateKeyPairSync, randomBytes, sign } from 'node:crypto';
import type { KeyObject } from 'node:crypto';
import { isIPv4 } from 'node:net';
import { bits, bytes, integer, object, sequence, set, tagged, text, time, TRUE } from './der.ts';

/** A certificate and its private key, both in PEM. */
export interface IssuedCertificate {
  readonly cert: string;
  readonly key: string;
}

/** The fields of a certificate to be issued. */
export interface CertificateRequest {
  /** The certificate's common name. */
  readonly name: string;
  /**
   * The subject alternative names: host names, IPv4 addresses and URIs. If omitted, the certificate is a CA
   * certificate.
   */
  readonly subjects?: readonly string[];
  readonly from: Date;
  readonly to: Date;
}

/** A certificate authority (CA), with its name, certificate and key. */
export interface Authority extends IssuedCertificate {
  readonly name: string;
}

const WITH_ECDSA = sequence(object('1.2.840.10045.4.3.2'));
const COMMON_NAME = object('2.5.4.3');
const BASIC_CONSTRAINTS = object('2.5.29.19');
const ALTERNATIVE_NAMES = object('2.5.29.17');

/**
 * Issues a certificate (RFC 5280) with a new key. It is signed by `authority`, or self-signed if that is
 * omitted.
 */
export function issueCertificate(request: CertificateRequest, authority?: Authority): IssuedCertificate {
  const { privateKey, publicKey } = generateKeyPairSync('ec', { namedCurve: 'P-256' });
  const content = sequence(
    tagged(0xa0, integer(Buffer.from([2]))),
    integer(randomBytes(16)),
    WITH_ECDSA,
    nameOf(authority?.name ?? request.name),
    sequence(time(request.from), time(request.to)),
    nameOf(request.name),
    publicKey.export({ type: 'spki', format: 'der' }),
    tagged(0xa3, sequence(extension(request))),
  );
  const signer: KeyObject = authority === undefined ? privateKey : createPrivateKey(authority.key);
  const signed = sequence(content, WITH_ECDSA, bits(sign('sha256', content, signer)));
  const lines = signed.toString('base64').replace(/.{64}/g, '$&\n').trimEnd();
  return {
    cert: `-----BEGIN CERTIFICATE-----\n${lines}\n-----END CERTIFICATE-----\n`,
    key: privateKey.export({ type: 'pkcs8', format: 'pem' }).toString(),
  };
}

function nameOf(name: string): Buffer {
  return sequence(set(sequence(COMMON_NAME, text(name))));
}

function extension({ subjects }: CertificateRequest): Buffer {
  return subjects === undefined
    ? sequence(BASIC_CONSTRAINTS, TRUE, bytes(sequence(TRUE)))
    : sequence(ALTERNATIVE_NAMES, bytes(sequence(...subjects.map(subjectName))));
}

function subjectName(subject: string): Buffer {
  if (subject.includes('://')) return tagged(0x86, Buffer.from(subject));
  if (isIPv4(subject)) return tagged(0x87, Buffer.from(subject.split('.').map(Number)));
  return tagged(0x82, Buffer.from(subject));
}
