// An agent drops a pooled connection on which data arrives, and keeps using one that stays silent.
import { once } from 'node:events';
import http from 'node:http';
import { text } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';

const sockets = [];
const server = http.createServer((request, response) => response.end(request.url));
await once(server.on('connection', (socket) => sockets.push(socket)).listen(0, '127.0.0.1'), 'listening');
const agent = new http.Agent({ keepAlive: true });
for (const path of ['/first', '/reused', '/after-data']) {
  const [response] = await once(
    http.get({ ...server.address(), host: '127.0.0.1', agent, path }),
    'response',
  );
  console.log(response.statusCode, await text(response), sockets.length);
  await sleep(50);
  if (path === '/reused') sockets[0].write('HTTP/1.1 408 Request Timeout\r\ncontent-length: 0\r\n\r\n');
  await sleep(200);
}
agent.destroy();
server.close();
