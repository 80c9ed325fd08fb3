import { isIP } from 'node:net';
import { promisify } from 'node:util';
import { nodeHttp2 } from './protocol/node-http2.ts';
import { withUnsupportedStubs } from '../unsupported/unsupported.ts';
import { withCode, expectObjectIfGiven } from '../internal/argument-errors.ts';
import { ClientHttp2Session } from './client-session.ts';
import { Http2ServerRequest, Http2ServerResponse } from './messages.ts';
import { Http2SecureServer, Http2Server, expectCustomSettings } from './server.ts';
import { ServerHttp2Session } from './server-session.ts';
import type { SessionSocket, SessionOptions } from './session.ts';
import { connect as connectPlain } from '../net/net.ts';
import { connect as connectSecure } from '../tls/tls.ts';

interface ConnectOptions extends SessionOptions {
  readonly protocol?: string;
  readonly servername?: string;
  readonly createConnection?: (authority: URL, options: ConnectOptions) => SessionSocket;
}

function openConnection(
  protocol: string,
  host: string,
  port: number,
  options: ConnectOptions,
): SessionSocket {
  if (protocol === 'http:') return connectPlain({ port, host, ...options });
  const name = isIP(host) === 0 ? { servername: host } : {};
  if (protocol === 'https:') return connectSecure({ port, host, ALPNProtocols: ['h2'], ...name, ...options });
  throw withCode(new Error(`protocol "${protocol}" is unsupported.`), 'ERR_HTTP2_UNSUPPORTED_PROTOCOL');
}

/** Implements `http2.connect` over the simulated network. */
function connect(to: string | URL, ...given: unknown[]): ClientHttp2Session {
  const [first, second] = given;
  const listener = typeof first === 'function' ? first : second;
  const options = (typeof first === 'function' ? {} : (first ?? {})) as ConnectOptions;
  expectObjectIfGiven('options', first === listener ? undefined : first);
  expectCustomSettings(options);
  const authority = typeof to === 'string' ? new URL(to) : to;
  expectObjectIfGiven('authority', authority, 'of type string or an instance of URL or Object');
  const protocol = authority.protocol || (options.protocol ?? 'https:');
  const port = Number(authority.port || (protocol === 'http:' ? 80 : 443));
  const host = (authority.hostname || authority.host || 'localhost').replace(/^\[(.*)\]$/, '$1');
  const transport =
    options.createConnection?.(authority, options) ?? openConnection(protocol, host, port, options);
  const session = new ClientHttp2Session(transport, options, {
    authority: `${options.servername ?? host}:${port}`,
    scheme: protocol.slice(0, -1),
  });
  if (typeof listener === 'function') session.once('connect', listener as () => void);
  return session;
}

Object.defineProperty(connect, promisify.custom, {
  value: (...given: Parameters<typeof connect>) =>
    new Promise((resolve, reject) => {
      const session = connect(...given);
      session.once('error', reject);
      session.once('connect', () => {
        session.removeListener('error', reject);
        resolve(session);
      });
    }),
});

/** Creates the simulated `node:http2`. */
export function http2Module(): object {
  const { getDefaultSettings, getPackedSettings, getUnpackedSettings } = nodeHttp2();
  return withUnsupportedStubs('http2', nodeHttp2(), 'Use http2.connect and http2.createServer.', {
    Http2ServerRequest,
    Http2ServerResponse,
    connect,
    createSecureServer: (...given: unknown[]) => new Http2SecureServer(...given),
    createServer: (...given: unknown[]) => new Http2Server(...given),
    getDefaultSettings,
    getPackedSettings,
    getUnpackedSettings,
    performServerHandshake: (transport: SessionSocket, options: SessionOptions = {}) =>
      new ServerHttp2Session(transport, options),
  });
}
