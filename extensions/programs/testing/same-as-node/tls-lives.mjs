// The events at both ends of TLS connections over their lifetime, including failed handshakes.
import { readFileSync } from 'node:fs';
import net from 'node:net';
import tls from 'node:tls';

const pem = readFileSync(new URL('certificates/server.pem', import.meta.url));
const other = readFileSync(new URL('certificates/rsa.pem', import.meta.url));
const own = { key: pem, cert: pem };
const HOST = '127.0.0.1';

const formatValue = (value) => {
  if (value instanceof Error) return value.code ?? value.message;
  return typeof value === 'object' && value !== null
    ? value.constructor.name
    : String(value).replace(/\d{4,}/, 'N');
};

/** Records the events of an emitter, except those about its listeners. */
function recordEvents(name, emitter, lines) {
  const emit = emitter.emit.bind(emitter);
  emitter.emit = (event, ...values) => {
    if (!String(event).endsWith('Listener')) lines.push([name, event, ...values.map(formatValue)].join(' '));
    return emit(event, ...values);
  };
  return emitter;
}

const seen = (socket) =>
  ['authorized', 'authorizationError', 'secureConnecting', 'alpnProtocol', 'servername', 'pending', 'timeout']
    .map((name) => `${name}=${socket[name]}`)
    .join(' ');

/** Each end has its own log, because it is nondeterministic which one sees an event first. */
async function runHandshake(title, given, asked, connect = tls.connect) {
  const [onServer, onClient] = [[], []];
  const server = recordEvents('server', tls.createServer({ ...own, ...given }), onServer);
  server.on('secureConnection', (socket) => {
    onServer.push(seen(socket));
    recordEvents('socket', socket, onServer).on('error', () => {});
    socket.resume();
  });
  server.on('tlsClientError', (_error, socket) => {
    onServer.push(seen(socket));
    // Node does not disconnect a client that sends nothing.
    socket.destroy();
  });
  await new Promise((done) => server.listen(0, HOST, done));
  const { port } = server.address();
  const client = recordEvents(
    'client',
    connect({ port, host: HOST, servername: 'server', ca: pem, ...asked }),
    onClient,
  );
  client.on('error', () => {});
  client.resume();
  onClient.push(seen(client));
  const closed = new Promise((done) => client.on('close', done));
  const isAccepted = await new Promise((done) => {
    server.on('secureConnection', () => done(true));
    server.on('tlsClientError', () => done(false));
  });
  if (isAccepted) {
    if (client.secureConnecting) await new Promise((done) => client.once('secureConnect', done));
    onClient.push(seen(client));
    client.end();
  }
  await closed;
  onClient.push(seen(client), client.getProtocol?.());
  await new Promise((done) => server.close(done));
  console.log([title, ...onClient, ...onServer].join('\n  '));
}

const later = (servername, done) =>
  setTimeout(done, 10, null, tls.createSecureContext({ key: other, cert: other }));

await runHandshake('trusted', {}, {});
await runHandshake('unknown', {}, { ca: other });
await runHandshake('unknown, accepted', {}, { ca: other, rejectUnauthorized: false });
await runHandshake('wrong name', {}, { servername: 'elsewhere' });
await runHandshake('asks for a certificate', { requestCert: true, ca: pem }, {});
await runHandshake(
  'asks for another certificate',
  { requestCert: true, ca: pem },
  { key: other, cert: other },
);
await runHandshake(
  'asks in an older version',
  { requestCert: true, ca: pem, maxVersion: 'TLSv1.2' },
  { key: other, cert: other },
);
await runHandshake('finds a certificate later', { SNICallback: later }, { ca: other });
await runHandshake('finds none', { SNICallback: (_name, done) => done(new Error('none')) }, {});
await runHandshake('finds what is none', { SNICallback: (_name, done) => done(null, {}) }, {});
await runHandshake('does not look', { SNICallback: () => { throw new Error('today not'); } }, {}); // prettier-ignore
await runHandshake(
  'protocols',
  { ALPNCallback: ({ protocols }) => protocols[1] },
  { ALPNProtocols: ['a', 'b'] },
);
await runHandshake('protocols nobody asked for', { ALPNCallback: () => 'z' }, { ALPNProtocols: ['a', 'b'] });
await runHandshake('no protocol in common', { ALPNProtocols: ['a'] }, { ALPNProtocols: ['b'] });
await runHandshake('no curve in common', { ecdhCurve: 'X25519' }, { ecdhCurve: 'prime256v1' });
await runHandshake('version forbidden', { secureOptions: 0x20000000 }, { minVersion: 'TLSv1.3' });
await runHandshake('silent client', { handshakeTimeout: 20 }, {}, net.connect);

const problemOf = (action) => {
  try {
    action();
    return 'none';
  } catch ({ name, code, message }) {
    return `${name} ${code} ${message.split('\n')[0]}`;
  }
};
for (const options of [
  5,
  { ca: 5 },
  { handshakeTimeout: 'x' },
  { SNICallback: 5 },
  { pskCallback: 5 },
  { ALPNCallback() {}, ALPNProtocols: ['a'] },
  { ALPNProtocols: ['a'.repeat(300)] },
  { ticketKeys: Buffer.alloc(3) },
  { sessionTimeout: -1 },
  { secureOptions: 'x' },
  { secureProtocol: 'x' },
  { sigalgs: '' },
])
  console.log(problemOf(() => tls.createServer(options)));
const server = tls.createServer(own);
console.log(problemOf(() => server.addContext('')));
console.log(
  server.requestCert,
  server.rejectUnauthorized,
  server.honorCipherOrder,
  server.getTicketKeys().length,
);
