// A complete request does not time out while its handler works, even if it has waited in a buffer before it was parsed.
import { once } from 'node:events';
import http from 'node:http';
import net from 'node:net';
import { Duplex } from 'node:stream';
import { setTimeout as sleep } from 'node:timers/promises';

const options = { headersTimeout: 300, requestTimeout: 400, connectionsCheckingInterval: 20 };
const server = http.createServer(options, (request, response) => {
  request.resume().on('end', () => setTimeout(() => response.end(), 600));
});
await once(server.listen(0), 'listening');

/** Sends `text` to a listener that passes the connection to the server 50 ms later, and returns the status line. */
async function statusOf(text, streamOf) {
  const front = net.createServer(async (socket) => {
    await sleep(50);
    server.emit('connection', streamOf(socket));
  });
  await once(front.listen(0), 'listening');
  const client = net.connect(front.address().port);
  client.write(text);
  const [data] = await once(client, 'data');
  client.destroy();
  front.close();
  return String(data).split('\r\n')[0];
}

const head = 'POST / HTTP/1.1\r\nHost: a\r\nConnection: close\r\nContent-Length: 2\r\n\r\n';
const streams = [(socket) => socket, (socket) => Duplex.from({ readable: socket, writable: socket })];
const statuses = [`${head}ab`, `${head}a`].flatMap((text) => streams.map((each) => statusOf(text, each)));
console.log(await Promise.all(statuses));
server.close();
