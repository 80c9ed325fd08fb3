import { X509Certificate } from 'node:crypto';

const BEGIN = '-----BEGIN';

const CERTIFICATE = /-----BEGIN ((?:TRUSTED |X509 )?CERTIFICATE)-----[^-]+-----END \1-----/g;

/** The complete certificates in a text in PEM. */
export function certificatesIn(pem: string): readonly X509Certificate[] {
  return [...pem.matchAll(CERTIFICATE)].map(([block]) => new X509Certificate(block));
}

/** Whether a text in PEM ends within a block, as a file does that is being written. */
export function isCutShort(pem: string): boolean {
  const outside = pem.replace(/-----BEGIN ([^-]+)-----[^]*?-----END \1-----/g, '');
  const lastLine = outside.slice(outside.lastIndexOf('\n') + 1);
  return outside.includes(BEGIN) || (lastLine !== '' && BEGIN.startsWith(lastLine));
}
