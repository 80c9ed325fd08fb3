// Connections that are upgraded to TLS, session stores on the server, and cipher lists.
import { constants } from 'node:crypto';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import net from 'node:net';
import tls from 'node:tls';

const pem = readFileSync(new URL('certificates/rsa.pem', import.meta.url));
const own = { key: pem, cert: pem };
const host = '127.0.0.1';
const listening = async (server) => (await once(server.listen(0, host), 'listening'), server.address().port);

const plain = net.createServer((raw) => {
  raw.on('data', (data) => {
    console.log('the plain socket hears', String(data));
    raw.write('go on');
    new tls.TLSSocket(raw, { isServer: true, ...own }).on('data', function (secret) {
      this.end(`${secret} back`);
    });
  });
});
const socket = net.connect(await listening(plain), host);
socket.write('STARTTLS');
await once(socket, 'data');
const upgraded = tls.connect({ socket, rejectUnauthorized: false });
upgraded.write('secret');
console.log(String(await once(upgraded, 'data')));
plain.close();

const kept = new Map();
const server = tls.createServer(
  { ...own, maxVersion: 'TLSv1.2', minVersion: 'TLSv1.2', secureOptions: constants.SSL_OP_NO_TICKET },
  (accepted) => accepted.end(),
);
server.on('newSession', (id, session, done) => (kept.set(id.toString('hex'), session), done()));
server.on('resumeSession', (id, done) => done(null, kept.get(id.toString('hex'))));
const port = await listening(server);

async function visit(what, options) {
  const client = tls.connect({ host, port, rejectUnauthorized: false, ...options });
  await once(client, 'secureConnect');
  const session = client.getSession();
  console.log(what, client.isSessionReused(), client.getCipher().name, kept.size);
  await once(client.resume(), 'close');
  return session;
}

const session = await visit('first');
await visit('continued', { session });
kept.clear();
await visit('forgotten', { session });
tls.checkServerIdentity = (name) => console.log('the replaced check is asked for', name);
await visit('checked', { ca: pem, servername: 'orders' });
await visit('by groups', { ciphers: 'ECDHE+CHACHA20:!aECDSA' });
server.close();
