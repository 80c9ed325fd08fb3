import type { Socket } from '../net/socket.ts';
import { TLSSocket } from './tls-socket.ts';
import { parseCertificate } from './certificate-chain.ts';
import { isHandshake } from './handshake.ts';
import { PROVIDED_CERTIFICATE } from './provided-certificate.ts';
import { SecureContext } from './secure-context.ts';

/**
 * Accepts a client of a server that Lockstep provides, such as a database. On the first data, calls `onReady` with the
 * socket to read from: a TLS socket if that data starts a handshake. Socket errors are ignored.
 */
export function acceptPlainOrTls(socket: Socket, onReady: (end: Socket) => void): void {
  socket.on('error', () => {});
  socket.once('data', (data: Buffer) => {
    const isSecure = isHandshake(data);
    if (isSecure) socket.unshift(data);
    const end = isSecure ? wrapInTls(socket) : socket;
    end.on('error', () => {});
    onReady(end);
    if (!isSecure) socket.emit('data', data);
  });
}

function wrapInTls(socket: Socket): Socket {
  const certificates = [parseCertificate(PROVIDED_CERTIFICATE)];
  return new TLSSocket(socket, {
    isServer: true,
    secureContext: new SecureContext().withCertificates(certificates),
  });
}
