import { createHash } from 'node:crypto';
import type { EventEmitter } from 'node:events';
import type { Duplex } from 'node:stream';
import tls from 'node:tls';
import type { SecureContextOptions, TlsOptions } from 'node:tls';
import { program } from '../../runtime/current.ts';
import { connResetError } from './errors.ts';
import { convertALPNProtocols } from './protocol-names.ts';
import { SecureContext, createSecureContext } from './secure-context.ts';
import { deriveSecret, newNonce } from './secrets.ts';
import { withCode, expectFunction, expectString, invalidType } from '../internal/argument-errors.ts';
import type { TlsCallbacks } from './tls-callbacks.ts';
import { TLSSocket } from './tls-socket.ts';

/** The options of a TLS server. */
export type SecureServerOptions = Omit<TlsOptions, keyof TlsCallbacks> & TlsCallbacks;

/** Node's native context, which stores a server's ticket keys. */
interface Native {
  getTicketKeys(): Buffer;
  setTicketKeys(keys: Buffer): void;
}

/** The internal fields of a server, which programs can read and sometimes change. */
interface ServerInternals extends EventEmitter {
  ALPNCallback?: TlsCallbacks['ALPNCallback'];
  ALPNProtocols?: unknown;
  requestCert: boolean;
  rejectUnauthorized: boolean;
  pauseOnConnect?: boolean;
  _contexts: (readonly [pattern: RegExp, context: object])[];
  _sharedCreds: { readonly context: Native };
  ca?: unknown;
  sessionIdContext?: string;
}

/** Options that apply only to accepted connections. */
interface AcceptOptions extends Pick<TlsCallbacks, 'SNICallback' | 'pskCallback' | 'pskIdentityHint'> {
  readonly handshakeTimeout: number;
  readonly enableTrace: boolean | undefined;
}

const HANDSHAKE_TIMEOUT_MS = 120_000;

const acceptOptions = new WeakMap<object, AcceptOptions>();
const contexts = new WeakMap<object, SecureContext>();

/** Initializes a server as the `tls.Server` constructor does. */
export function initTlsServer(server: EventEmitter, options: SecureServerOptions): void {
  const internals = server as ServerInternals;
  const { ALPNCallback, ALPNProtocols, SNICallback, pskCallback, pskIdentityHint, enableTrace } = options;
  const handshakeTimeout = options.handshakeTimeout || HANDSHAKE_TIMEOUT_MS;
  internals._contexts = [];
  internals.requestCert = options.requestCert === true;
  internals.rejectUnauthorized = options.rejectUnauthorized !== false;
  internals.ALPNCallback = ALPNCallback;
  if (Boolean(ALPNCallback) && Boolean(ALPNProtocols))
    throw withCode(
      new TypeError('The ALPNCallback and ALPNProtocols TLS options are mutually exclusive'),
      'ERR_TLS_ALPN_CALLBACK_WITH_PROTOCOLS',
    );
  if (Boolean(ALPNProtocols)) convertALPNProtocols(ALPNProtocols, internals);
  setSecureContext.call(internals, options as SecureContextOptions);
  if (typeof handshakeTimeout !== 'number')
    throw invalidType('options.handshakeTimeout', 'of type number', handshakeTimeout);
  if (Boolean(SNICallback)) expectFunction('options.SNICallback', SNICallback);
  if (Boolean(pskCallback)) expectFunction('options.pskCallback', pskCallback);
  if (Boolean(pskIdentityHint)) expectString('options.pskIdentityHint', pskIdentityHint);
  acceptOptions.set(server, { handshakeTimeout, SNICallback, pskCallback, pskIdentityHint, enableTrace });
  server.on('connection', (stream: Duplex) => accept(internals, stream));
}

/** Whether a value is any kind of TLS server. */
export function isTlsServer(value: unknown): boolean {
  return typeof value === 'object' && value !== null && acceptOptions.has(value);
}

/** The default `SNICallback`: finds the context that `addContext` registered for a name. */
function findAdded(this: TLSSocket, servername: string, done: (error: null, context?: object) => void): void {
  const { _contexts: added } = this.server as ServerInternals;
  done(null, added.findLast(([pattern]) => pattern.test(servername))?.[1]);
}

/** Starts TLS on an accepted connection. */
function accept(server: ServerInternals, stream: Duplex): void {
  const { SNICallback, ...others } = acceptOptions.get(server) ?? {};
  const socket = new TLSSocket(stream, {
    ...others,
    secureContext: contexts.get(server),
    isServer: true,
    server,
    requestCert: server.requestCert,
    rejectUnauthorized: server.rejectUnauthorized,
    ALPNProtocols: server.ALPNProtocols,
    ALPNCallback: server.ALPNCallback,
    SNICallback: SNICallback ?? (server._contexts.length > 0 ? (findAdded as () => void) : undefined),
    pauseOnConnect: server.pauseOnConnect,
    ticketKeys: server._sharedCreds.context.getTicketKeys(),
  });
  socket.on('secure', () => onServerSocketSecure(server, socket));
  if (server.listenerCount('keylog') > 0)
    socket.on('keylog', (line: Buffer) => server.emit('keylog', line, socket));
  let hasFailed = false;
  const fail = (error: Error): void => {
    if (socket._controlReleased || hasFailed) return;
    hasFailed = true;
    server.emit('tlsClientError', error, socket);
  };
  socket.on('close', (isFailure: boolean) => {
    if (!isFailure) fail(connResetError('socket hang up'));
  });
  socket.on('_tlsError', fail);
  socket.on('error', fail);
}

/** After the handshake: checks the client's certificate, and emits `secureConnection`. */
function onServerSocketSecure(server: ServerInternals, socket: TLSSocket): void {
  if (socket._requestCert) {
    const { verifyError } = socket;
    socket.authorized = verifyError === null;
    if (verifyError !== null) {
      socket.authorizationError = (verifyError as { code?: string }).code;
      if (socket._rejectUnauthorized) socket.destroy();
    }
  }
  if (socket.destroyed || !socket._releaseControl()) return;
  socket.secureConnecting = false;
  server.emit('secureConnection', socket);
}

type Method = (this: object, ...given: unknown[]) => unknown;

/** Returns the method of Node's real `tls.Server` that has this name. */
const real = (name: string): Method => Reflect.get(tls.Server.prototype, name) as Method;

function setSecureContext(this: ServerInternals, options: SecureContextOptions): void {
  // An empty `ca` keeps Node from loading the real root certificates.
  const given = typeof options === 'object' && Boolean(options) ? { ...options, ca: [] } : options;
  Reflect.apply(real('setSecureContext'), this, [given]);
  const { context } = this._sharedCreds;
  this.ca = options.ca || undefined;
  this.sessionIdContext = options.sessionIdContext ?? '';
  if (!options.ticketKeys) context.setTicketKeys(deriveSecret(newNonce(), 'ticket keys'));
  contexts.set(this, new SecureContext(this as object, context as never));
  // The default stays out of tickets, because the program's path must not change what a run sends.
  this.sessionIdContext ||= defaultSessionIdContext();
}

/** The methods of `tls.Server` and `https.Server`. Node's own are reused where they only access internal fields. */
export const secureMethods = {
  _getServerData: real('_getServerData'),
  _setServerData: real('_setServerData'),
  getTicketKeys: real('getTicketKeys'),
  setTicketKeys: real('setTicketKeys'),
  setSecureContext,

  addContext(this: ServerInternals, servername: string, given: unknown): void {
    if (!servername)
      throw withCode(
        new Error('"servername" is required parameter for Server.addContext'),
        'ERR_TLS_REQUIRED_SERVER_NAME',
      );
    const pattern = servername.replace(/([.^$+?\-\\[\]{}])/g, '\\$1').replaceAll('*', '[^.]*');
    const context = given instanceof SecureContext ? given : createSecureContext(given as object);
    this._contexts.push([new RegExp(`^${pattern}$`), context.context]);
  },
};

/** The default `sessionIdContext`: a hash of `process.argv`. */
function defaultSessionIdContext(): string {
  return createHash('sha1').update(program().process.argv.join(' ')).digest('hex').slice(0, 32);
}
