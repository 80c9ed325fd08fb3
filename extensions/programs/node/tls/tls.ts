import type { Duplex } from 'node:stream';
import { isIP } from 'node:net';
import tls from 'node:tls';
import type { PeerCertificate, SecureContextOptions } from 'node:tls';
import { program } from '../../runtime/current.ts';
import { machineAuthorities, setDefaultAuthorities } from './authorities.ts';
import { defaultProperties, defaults } from './defaults.ts';
import { connResetError } from './errors.ts';
import { convertALPNProtocols } from './protocol-names.ts';
import { SecureContext, createSecureContext } from './secure-context.ts';
import { withUnsupportedStubs } from '../unsupported/unsupported.ts';
import {
  withCode,
  expectFunction,
  expectNumber,
  expectServerOptions,
  invalidValue,
  outOfRange,
} from '../internal/argument-errors.ts';
import { emitDeprecationWarning } from '../internal/deprecation.ts';
import { Server as PlainServer } from '../net/net.ts';
import { makeCallable } from '../internal/callable-class.ts';
import { patchedFunction } from '../internal/replaced-functions.ts';
import { isTlsServer, initTlsServer, secureMethods } from './secure-server.ts';
import type { SecureServerOptions } from './secure-server.ts';
import { SocketDetails } from '../net/socket-details.ts';
import { normalizeArgs } from '../net/socket-options.ts';
import { TLSSocket } from './tls-socket.ts';
import type { SecureOptions } from './tls-socket-options.ts';

/** The options of `tls.connect`. */
interface ConnectOptions extends Omit<SecureContextOptions, keyof SecureOptions>, SecureOptions {
  readonly socket?: Duplex & { readonly _host?: string };
  readonly timeout?: number;
  readonly servername?: string;
  readonly host?: string;
  readonly port?: number | string;
  readonly path?: string;
  readonly localAddress?: string;
  readonly checkServerIdentity: (host: string, certificate: PeerCertificate) => Error | undefined;
  readonly minDHSize: number;
}

const DISCONNECTED_MESSAGE =
  'Client network socket disconnected before secure TLS connection was established';

const isObject = (value: unknown): value is object => typeof value === 'object' && value !== null;

/** Normalizes the arguments of `tls.connect` to options and listener. */
function normalizeConnectArgs(given: readonly unknown[]): readonly [options: object, listener: unknown] {
  const [options, listener] = normalizeArgs(given);
  const more = [given[1], given[2]].find(isObject);
  return [{ ...options, ...more }, listener];
}

/** The host for which the server's certificate must be valid. */
const hostOf = ({ servername, host, socket }: ConnectOptions): string =>
  servername || host || socket?._host || 'localhost';

function newContext(options: SecureContextOptions): SecureContext {
  const create = patchedFunction('tls', 'createSecureContext', createSecureContext);
  // A cipher list would make Node create a context to validate it, which is slow.
  return create(
    create === createSecureContext ? options : { ciphers: String(defaults().DEFAULT_CIPHERS), ...options },
  );
}

/**
 * Implements `tls.connect` over the simulated network.
 *
 * `_start` sends the client hello, so the server name must be set before it runs. The socket emits `secure`
 * when the handshake is complete. Only if the server is then accepted do `secureConnect` and any `session`
 * event follow.
 */
export function connect(...given: unknown[]): TLSSocket {
  const [userOptions, listener] = normalizeConnectArgs(given);
  const options = {
    checkServerIdentity: patchedFunction('tls', 'checkServerIdentity', tls.checkServerIdentity),
    minDHSize: 1024,
    ...userOptions,
  } as ConnectOptions;
  const { checkServerIdentity, minDHSize, servername, session, socket: below, timeout } = options;
  expectFunction('options.checkServerIdentity', checkServerIdentity);
  expectNumber('options.minDHSize', minDHSize);
  if (!(minDHSize >= 1)) throw outOfRange('options.minDHSize', '>= 1', minDHSize);
  if (isIP(servername ?? '') !== 0)
    throw invalidValue(
      'options.servername',
      servername,
      'Setting the TLS ServerName to an IP address is not permitted.',
    );
  const byDefault = program().process.env['NODE_TLS_REJECT_UNAUTHORIZED'] !== '0';
  const isStrict = 'rejectUnauthorized' in userOptions ? userOptions.rejectUnauthorized !== false : byDefault;
  const { allowHalfOpen, ALPNProtocols, requestOCSP, enableTrace, pskCallback } = options;
  const socket = new TLSSocket(below, {
    allowHalfOpen,
    ALPNProtocols,
    requestOCSP,
    enableTrace,
    pskCallback,
    session,
    secureContext: options.secureContext || newContext(options as SecureContextOptions),
    rejectUnauthorized: isStrict,
    highWaterMark: options.highWaterMark,
    onread: options.onread,
    signal: options.signal,
  });
  socket.expectHost(hostOf(options));
  if (listener !== undefined && listener !== null) socket.once('secureConnect', listener as () => void);
  if (!below) {
    if (timeout) socket.setTimeout(timeout);
    socket.connect(options, () => socket._start());
  }
  socket._releaseControl();
  if (servername) {
    if (isIP(servername) !== 0)
      emitDeprecationWarning(
        'Setting the TLS ServerName to an IP address is not permitted by RFC 6066. This will be ignored in a future version.',
        'DEP0123',
      );
    socket.setServername(servername);
  }
  if (below) socket._start();
  const failAtEnd = (): void => {
    if (socket._hadError) return;
    socket._hadError = true;
    const { path, host, port, localAddress } = options;
    socket.destroy(Object.assign(connResetError(DISCONNECTED_MESSAGE), { path, host, port, localAddress }));
  };
  socket.on('secure', () => {
    if (!verifyServer(socket, options, isStrict)) return;
    socket.secureConnecting = false;
    socket.emit('secureConnect');
    socket.markVerified();
    socket.removeListener('end', failAtEnd);
  });
  socket.prependListener('end', failAtEnd);
  return socket;
}

/** Verifies the server after the handshake. Returns whether the connection is accepted. */
function verifyServer(socket: TLSSocket, options: ConnectOptions, isStrict: boolean): boolean {
  const { type, size = 0 } = (socket.getEphemeralKeyInfo() ?? {}) as { type?: string; size?: number };
  if (type === 'DH' && size < options.minDHSize) {
    const message = `DH parameter size ${size} is less than ${options.minDHSize}`;
    socket.emit('error', withCode(new Error(message), 'ERR_TLS_DH_PARAM_SIZE'));
    socket.destroy();
    return false;
  }
  const problem =
    socket.verifyError ??
    (socket.skipsIdentityCheck
      ? undefined
      : options.checkServerIdentity(hostOf(options), socket.getPeerCertificate(true) as PeerCertificate));
  socket.authorized = !problem;
  if (!problem) return true;
  socket.authorizationError = (problem as { code?: string }).code || problem.message;
  if (isStrict) socket.destroy(problem);
  return !isStrict;
}

/** Simulates `tls.Server`. */
export class Server extends PlainServer {
  /** Makes `instanceof tls.Server` also accept HTTPS servers. */
  static override [Symbol.hasInstance](value: unknown): boolean {
    const isOne = Function.prototype[Symbol.hasInstance].call(this, value);
    return isOne || (this.prototype === Server.prototype && isTlsServer(value));
  }

  constructor(...given: unknown[]) {
    expectServerOptions(given[0] ?? {});
    const [first, second] = given;
    const options: SecureServerOptions = isObject(first) ? first : {};
    super(options);
    initTlsServer(this, options);
    const listener = typeof first === 'function' ? first : second;
    if (Boolean(listener)) this.on('secureConnection', listener as () => void);
  }
}
Object.defineProperties(Server.prototype, Object.getOwnPropertyDescriptors(secureMethods));

const HINT = 'Use tls.connect and tls.createServer with key, cert and ca.';
const toPem = (certificates: readonly { toString(): string }[]): readonly string[] =>
  certificates.map(String);

const supportedExports = {
  CLIENT_RENEG_LIMIT: tls.CLIENT_RENEG_LIMIT,
  SecureContext: makeCallable(SecureContext),
  Server: makeCallable(Server, PlainServer),
  TLSSocket: makeCallable(TLSSocket, SocketDetails),
  checkServerIdentity: tls.checkServerIdentity,
  connect,
  convertALPNProtocols,
  createSecureContext,
  createServer: (...given: unknown[]): Server => new Server(...given),
  getCACertificates: (type = 'default') => {
    if (type === 'default' || type === 'extra') return toPem(machineAuthorities());
    // The simulated machine has no certificates of its own, and Node throws for an unknown type.
    return type === 'system' ? [] : tls.getCACertificates(type as 'bundled');
  },
  getCiphers: tls.getCiphers,
  setDefaultCACertificates: setDefaultAuthorities,
};

/** The exports of the simulated `node:tls`. */
export const simulatedTls = withUnsupportedStubs(
  'tls',
  tls,
  HINT,
  Object.defineProperties(supportedExports, Object.getOwnPropertyDescriptors(defaultProperties)),
);
