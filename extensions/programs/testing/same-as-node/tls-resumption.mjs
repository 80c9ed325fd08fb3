// What each end of a resumed TLS session knows about the other, whatever certificates it has now.
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import tls from 'node:tls';

const read = (name) => readFileSync(new URL(`certificates/${name}.pem`, import.meta.url));
const identity = (name) => (name === 'none' ? {} : { key: read(name), cert: read(name) });
const ca = read('authority');
const ticketKeys = Buffer.alloc(48, 1);

function describe(socket) {
  const { subject, issuerCertificate } = socket.getPeerCertificate(true);
  return [
    socket.isSessionReused() ? 'resumed' : 'full',
    socket.authorized,
    socket.authorizationError,
    socket.getPeerCertificate().subject?.CN,
    subject?.CN,
    issuerCertificate?.subject.CN,
    socket.getPeerX509Certificate()?.subject,
  ].join();
}

/** Connects to a new server, prints what both ends see, and returns the session that the client can resume next. */
async function visit(serverOptions, clientOptions) {
  const seen = { server: 'refused', client: 'refused', tickets: 0 };
  let { session } = clientOptions;
  const defaults = { ...identity('server'), ca, ticketKeys, requestCert: true, rejectUnauthorized: false };
  const server = tls.createServer({ ...defaults, ...serverOptions }, (socket) => {
    socket.on('error', () => {}).once('data', () => socket.end(describe(socket)));
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const address = { host: '127.0.0.1', port: server.address().port, checkServerIdentity() {} };
  const client = tls.connect({ ...address, ca, rejectUnauthorized: false, ...clientOptions }, () => {
    seen.client = describe(client);
    client.write('hello');
  });
  client.on('data', (data) => (seen.server = String(data)));
  client.on('session', (given) => {
    session = given;
    seen.tickets += 1;
  });
  await new Promise((done) => client.on('error', () => {}).on('close', done));
  await once(server.close(), 'close');
  // A refusal races with the client's end of the handshake.
  console.log(' ', seen.server === 'refused' ? 'refused' : JSON.stringify(seen));
  return session;
}

/** The options of the server and the client in the first handshake, and in the later ones. */
const CASES = {
  'no certificate': [{}, {}, {}, {}],
  'a certificate only at first': [{}, identity('client'), {}, {}],
  'a certificate only later': [{}, {}, {}, identity('client')],
  'an untrusted client is trusted later': [{ ca: [] }, identity('client'), {}, identity('client')],
  'a trusted client is not trusted later': [{}, identity('client'), { ca: [] }, identity('client')],
  'a certificate is required later': [{}, {}, { rejectUnauthorized: true }, {}],
  'a certificate is requested only later': [{ requestCert: false }, {}, {}, identity('client')],
  'a certificate is requested only at first': [{}, identity('client'), { requestCert: false }, {}],
  'an untrusted server is trusted later': [{}, { ca: [] }, {}, {}],
  'an untrusted server is rejected later': [{}, { ca: [] }, {}, { rejectUnauthorized: true }],
  'a trusted server is not trusted later': [{}, {}, {}, { ca: [] }],
  'the server has another certificate': [{}, {}, identity('rsa'), {}],
  'the client requests another name': [{}, { servername: 'server' }, {}, { servername: 'localhost' }],
  'the client requests a name only later': [
    {},
    { host: 'localhost', family: 4 },
    {},
    { servername: 'localhost' },
  ],
  'the server has another context': [{}, identity('client'), { sessionIdContext: 'other' }, {}],
};

for (const maxVersion of ['TLSv1.3', 'TLSv1.2'])
  for (const [name, [server, client, laterServer, laterClient]] of Object.entries(CASES)) {
    console.log(maxVersion, name);
    let session = await visit(server, { ...client, maxVersion });
    for (let again = 0; again < 2; again += 1)
      session = await visit(laterServer, { ...laterClient, maxVersion, session });
  }
