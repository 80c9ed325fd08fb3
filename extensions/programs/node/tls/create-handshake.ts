import type { Socket } from '../net/socket.ts';
import { ClientHandshake } from './client-handshake.ts';
import type { HandshakeListener } from './negotiated-parameters.ts';
import { parseAlpnProtocols } from './protocol-names.ts';
import type { ClientSession } from './resumable-session.ts';
import type { SecureContext } from './secure-context.ts';
import { ServerHandshake } from './server-handshake.ts';
import {
  clientPskCallback,
  contextFinder,
  protocolChooser,
  serverPskCallback,
  sessionStore,
  statusFinder,
} from './tls-callbacks.ts';
import type { SecureOptions } from './tls-socket-options.ts';

/** The part of a TLS socket from which its handshake is configured, and to which the handshake reports. */
interface HandshakingSocket extends Socket, Omit<HandshakeListener, 'destroyed'> {
  readonly _tlsOptions: SecureOptions;
  readonly _requestCert: boolean;
  readonly _rejectUnauthorized: boolean;
}

/** Creates the handshake of a client that requests a server name (SNI), and may offer a session to resume. */
export function createClientHandshake(
  socket: HandshakingSocket,
  context: SecureContext,
  servername: string | null,
  session: ClientSession | null,
): ClientHandshake {
  const { _tlsOptions: options } = socket;
  return new ClientHandshake(socket, context, {
    servername,
    protocols: parseAlpnProtocols(options.ALPNProtocols),
    session,
    wantsStatus: options.requestOCSP === true,
    sharedKey: clientPskCallback(socket, options),
  });
}

/** Creates the handshake of a server's socket, which calls the program's callbacks and listeners. */
export function createServerHandshake(socket: HandshakingSocket, context: SecureContext): ServerHandshake {
  const { _tlsOptions: options } = socket;
  return new ServerHandshake(socket, context, {
    ticketKeys: options.ticketKeys ?? null,
    requestCert: socket._requestCert,
    rejectUnauthorized: socket._rejectUnauthorized,
    hint: options.pskIdentityHint ?? null,
    findContext: contextFinder(socket, options),
    chooseProtocol: protocolChooser(socket, options, parseAlpnProtocols(options.ALPNProtocols)),
    findStatus: statusFinder(socket, options.server),
    sessions: sessionStore(socket, options.server),
    keyOf: serverPskCallback(socket, options),
  });
}
