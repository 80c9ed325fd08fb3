// What `fetch` does with a TLS handshake that gets no response, or that ends after its request was aborted.
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import net from 'node:net';
import tls from 'node:tls';

const pem = readFileSync(new URL('certificates/server.pem', import.meta.url));
process.env.NODE_TLS_REJECT_UNAUTHORIZED = '0';

/** Sends a request to a new server, whose socket `serve` gets together with a function that aborts the request. */
async function outcomeOf(serve) {
  const server = net.createServer();
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const { port } = server.address();
  const controller = new AbortController();
  const failure = fetch(`https://127.0.0.1:${port}`, { signal: controller.signal }).catch(({ name, cause }) =>
    cause === undefined ? name : [cause.name, cause.code, cause.message.replace(port, 'PORT')].join(' '),
  );
  const [accepted] = await once(server, 'connection');
  const socket = serve(accepted, () => controller.abort());
  let received = '';
  socket.on('data', (data) => (received += data)).on('error', () => {});
  await new Promise((resolve) => socket.on('close', resolve));
  server.close();
  return `${await failure}; request sent: ${received.includes('GET /')}`;
}

const outcomes = await Promise.all([
  outcomeOf((socket) => socket),
  outcomeOf((socket, abort) => (abort(), socket)),
  outcomeOf((socket, abort) => (abort(), new tls.TLSSocket(socket, { isServer: true, key: pem, cert: pem }))),
]);
console.log(outcomes.join('\n'));
