import { X509Certificate } from 'node:crypto';

const BEGIN = '-----BEGIN';

const CERTIFICATE = /-----BEGIN ((?:TRUSTED |X509 )?CERTIFICATE)-----[^-]+-----END \1-----/g;

/** Parses the complete certificates in a PEM text. */
export function certificatesIn(pem: string): readonly X509Certificate[] {
  return [...pem.matchAll(CERTIFICATE)].map(([block]) => new X509Certificate(block));
}

/** Returns whether a PEM text ends in the middle of a block, as a partly written file does. */
export function isTruncated(pem: string): boolean {
  const outside = pem.replace(/-----BEGIN ([^-]+)-----[^]*?-----END \1-----/g, '');
  const lastLine = outside.slice(outside.lastIndexOf('\n') + 1);
  return outside.includes(BEGIN) || (lastLine !== '' && BEGIN.startsWith(lastLine));
}
