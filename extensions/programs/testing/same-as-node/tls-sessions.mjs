// What the ends of a TLS connection know of each other, and how a client resumes its session.
import { readFileSync } from 'node:fs';
import tls from 'node:tls';

const pem = readFileSync(new URL('certificates/server.pem', import.meta.url));
const rsa = readFileSync(new URL('certificates/rsa.pem', import.meta.url));
const both = [pem, rsa];
const keylog = [];
let [onServer, seen] = [[], []];
const server = tls.createServer(
  { key: both, cert: both, pauseOnConnect: true, allowHalfOpen: true },
  (socket) => {
    onServer = [socket.getPeerFinished(), socket.getFinished(), socket.exportKeyingMaterial(20, 'test')];
    seen = ['server', socket.isPaused(), socket.allowHalfOpen, socket.isSessionReused()];
    socket.resume();
    socket.write('hello');
    socket.on('end', () => socket.end());
  },
);
server.on('keylog', (line) => keylog.push(String(line).split(' ')[0]));

const visit = (options) =>
  new Promise((done) => {
    const port = server.address().port;
    const client = tls.connect({ port, rejectUnauthorized: false, ...options }, () => {
      const { name, standardName, version } = client.getCipher();
      console.log(name, standardName, version, client.getProtocol());
      console.log('reused', client.isSessionReused());
    });
    let session;
    client.on('session', (given) => (session = given));
    client.once('data', () => {
      const known = [client.getFinished(), client.getPeerFinished(), client.exportKeyingMaterial(20, 'test')];
      console.log(...seen, known.map((each, at) => each.equals(onServer[at])).join());
      setTimeout(() => client.end(), 50);
    });
    client.on('error', ({ code }) => done(console.log(code)));
    client.on('close', (hasFailed) => hasFailed || done(session));
  });

server.listen(0, '127.0.0.1', async () => {
  const session = await visit({});
  console.log(Buffer.isBuffer(session));
  await visit({ session });
  server.setTicketKeys(Buffer.alloc(48, 1));
  await visit({ session });
  await visit({
    maxVersion: 'TLSv1.2',
    ciphers: 'ECDHE-ECDSA-AES256-GCM-SHA384:ECDHE-RSA-AES256-GCM-SHA384',
  });
  await visit({ maxVersion: 'TLSv1.2', ciphers: 'ECDHE-RSA-AES256-GCM-SHA384' });
  console.log(new Set(keylog).size, tls.getCiphers().includes('tls_aes_128_gcm_sha256'));
  try {
    server.setTicketKeys(Buffer.alloc(1));
  } catch ({ message }) {
    console.log(message.split('\n')[0]);
  }
  server.close();
});
