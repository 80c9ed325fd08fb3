import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { request as plainRequest } from 'node:http';
import { connect as plainConnect, createServer as createPlainServer } from 'node:net';
import type { AddressInfo, Server } from 'node:net';
import { setTimeout as wait } from 'node:timers/promises';
import { connect, createSecureContext, createServer } from 'node:tls';
import type { ConnectionOptions, TLSSocket, TlsOptions } from 'node:tls';

const pem = (name: string): string =>
  readFileSync(new URL(`./certificates/${name}.pem`, import.meta.url), 'utf8');

const identity = (name: string, ...chain: string[]): { key: string; cert: string } => ({
  key: pem(name),
  cert: [name, ...chain].map(pem).join(''),
});

const ca = pem('authority');
const server = identity('server');
const mutual = { ...server, ca, requestCert: true };

/** The test cases: the options of the server and of the client. */
const CASES: Readonly<Record<string, readonly [TlsOptions, ConnectionOptions]>> = {
  trusted: [server, { ca }],
  'an authority that nobody knows': [server, {}],
  'an authority that nobody knows, accepted': [server, { rejectUnauthorized: false }],
  'with an intermediate authority': [identity('chained', 'intermediate'), { ca }],
  'with an intermediate authority that the server knows': [
    { ...identity('chained'), ca: pem('intermediate') },
    { ca },
  ],
  'without the intermediate authority': [identity('chained'), { ca }],
  'with all authorities, none known': [identity('chained', 'intermediate', 'authority'), {}],
  'with some authorities, none known': [identity('chained', 'intermediate'), {}],
  'an intermediate authority that is known alone': [identity('chained'), { ca: pem('intermediate') }],
  'signed by itself': [identity('alone'), {}],
  'signed by itself, and known': [identity('alone'), { ca: pem('alone') }],
  'signed by what is no authority': [identity('server'), { ca: pem('alone') }],
  expired: [identity('expired'), { ca }],
  'expired, of an unknown authority': [identity('expired'), {}],
  revoked: [server, { ca, crl: pem('revoked') }],
  'not revoked': [identity('other'), { ca, crl: pem('revoked'), servername: 'other.example' }],
  'of an authority without a list of what is revoked': [
    identity('chained', 'intermediate'),
    { ca, crl: pem('revoked') },
  ],
  'not yet valid': [identity('future'), { ca }],
  'for another name': [identity('other'), { ca }],
  'for another name, which is asked for': [identity('other'), { ca, servername: 'other.example' }],
  'for a pattern of names': [identity('other'), { ca, servername: 'a.wild.example' }],
  'by address': [server, { ca, host: '127.0.0.1' }],
  'for clients only': [identity('client'), { ca, servername: 'ann' }],
  'with an own check': [server, { ca, checkServerIdentity: () => new Error('not today') }],
  'a client with a certificate': [mutual, { ca, ...identity('client') }],
  'a client without one': [mutual, { ca }],
  'a client without one, accepted': [{ ...mutual, rejectUnauthorized: false }, { ca }],
  'a client of an unknown authority': [
    { ...server, ca: pem('alone'), requestCert: true },
    { ca, ...identity('client') },
  ],
  'a client whose certificate has expired': [mutual, { ca, ...identity('expired') }],
  'one certificate for each name': [
    {
      ...server,
      SNICallback: (name, done) =>
        done(null, name === 'other.example' ? createSecureContext(identity('other')) : undefined),
    },
    { ca, servername: 'other.example' },
  ],
  'no certificate for a name': [
    { ...server, SNICallback: (_name, done) => done(new Error('unknown name')) },
    { ca, servername: 'other.example' },
  ],
  'a protocol above': [
    { ...server, ALPNProtocols: ['h2', 'http/1.1'] },
    { ca, ALPNProtocols: ['http/1.1', 'h2'] },
  ],
  'no protocol above in common': [
    { ...server, ALPNProtocols: ['h2'] },
    { ca, ALPNProtocols: ['http/1.1'] },
  ],
  'a protocol above that only one end knows': [server, { ca, ALPNProtocols: ['http/1.1'] }],
  'an older version': [{ ...server, maxVersion: 'TLSv1.2' }, { ca }],
  'no version in common': [
    { ...server, minVersion: 'TLSv1.3' },
    { ca, maxVersion: 'TLSv1.2' },
  ],
  'no certificate at all': [{}, { ca }],
};

type Events = unknown[];

/** Returns the properties of a TLS socket that describe its connection. */
function describeSocket(socket: TLSSocket): object {
  const { authorized, authorizationError, alpnProtocol, encrypted } = socket;
  // Node's type declarations omit this property.
  const servername: unknown = Reflect.get(socket, 'servername');
  const subject = socket.getPeerCertificate().subject as { CN?: string } | undefined;
  return {
    authorized,
    authorizationError: authorizationError as unknown,
    alpnProtocol,
    encrypted,
    servername,
    peer: subject?.CN,
    protocol: socket.getProtocol(),
  };
}

/** Summarizes an error. OpenSSL's messages are left out, because they begin with a thread id. */
const codeOf = ({ code = '', message }: Error & { code?: string }): string =>
  /^(ERR_SSL|EPROTO)/.test(code) ? code : `${code} ${message.split(/[:;]/)[0]}`;

async function listen(listener: Server): Promise<number> {
  listener.listen(0, '127.0.0.1');
  await once(listener, 'listening');
  return (listener.address() as AddressInfo).port;
}

/** Waits until the server has seen the end of each connection. */
async function closeServer(listener: Server): Promise<void> {
  listener.close();
  await once(listener, 'close');
  await wait(5);
}

/** Exchanges one character over a TLS connection, and returns the events at both ends. */
async function exchange(given: TlsOptions, clientOptions: ConnectionOptions): Promise<object> {
  const [client, server]: [Events, Events] = [[], []];
  const listener = createServer(given, (socket) => {
    server.push(describeSocket(socket));
    socket.on('error', (error: Error) => server.push(codeOf(error)));
    socket.on('data', (data: Buffer) => socket.end(data));
  });
  listener.on('tlsClientError', (error: Error) => server.push('tlsClientError', codeOf(error)));
  const port = await listen(listener);
  const socket = connect({ port, host: 'localhost', ...clientOptions }, () =>
    client.push(describeSocket(socket)),
  );
  socket.on('error', (error: Error) => {
    client.push(codeOf(error));
    // Whether the end comes after an error depends on the version of Node.
    socket.removeAllListeners('end');
  });
  socket.on('data', (data: Buffer) => client.push(String(data)));
  socket.on('end', () => client.push('end'));
  socket.on('close', () => client.push('close'));
  socket.write('x');
  await once(socket, 'close').catch(() => {});
  await closeServer(listener);
  return { client, server };
}

/** Connects a plain HTTP client to a TLS server, and returns the errors at both ends. */
async function plainClient(): Promise<object> {
  const server: Events = [];
  const listener = createServer(identity('server'));
  listener.on('tlsClientError', (error: Error) => server.push(codeOf(error)));
  const port = await listen(listener);
  const request = plainRequest({ port, host: 'localhost' });
  request.end();
  const client = await once(request, 'response').catch((error: Error) => codeOf(error));
  await closeServer(listener);
  return { client, server };
}

/** Connects a TLS client to a plain server, and returns the client's error. */
async function plainServer(response: string): Promise<unknown> {
  const listener = createPlainServer((socket) => {
    socket.on('error', () => {});
    socket.once('data', () => socket.end(response));
  });
  const port = await listen(listener);
  const socket = connect({ port, host: 'localhost', ca });
  const error = await once(socket, 'secureConnect').catch((error: Error) => codeOf(error));
  listener.close();
  return error;
}

/** Upgrades an existing plain connection to TLS, as database clients do. */
async function upgradeToTls(): Promise<unknown> {
  const listener = createServer(identity('server'), (socket) => socket.end('x'));
  const port = await listen(listener);
  const plain = plainConnect(port, 'localhost');
  await once(plain, 'connect');
  const socket = connect({ socket: plain, servername: 'server', ca });
  const [data] = (await once(socket, 'data')) as [Buffer];
  listener.close();
  return [String(data), socket.authorized];
}

const contextProblem = (options: TlsOptions): unknown => {
  try {
    createSecureContext(options);
    return 'none';
  } catch (error) {
    return (error as { code: string }).code;
  }
};

/** The program's observations, for its test, which also runs it outside the simulation. */
export const seen: Record<string, unknown> = {};

for (const [name, [given, clientOptions]] of Object.entries(CASES))
  seen[name] = await exchange(given, clientOptions);
seen['a client that does not encrypt'] = await plainClient();
seen['a server that does not encrypt'] = await plainServer('HTTP/1.1 400 Bad Request\r\n\r\n');
seen['a server that only closes'] = await plainServer('');
seen['a connection that there already is'] = await upgradeToTls();
seen['contexts'] = [
  contextProblem({ key: pem('client'), cert: pem('server') }),
  contextProblem({ cert: 'nothing' }),
];
