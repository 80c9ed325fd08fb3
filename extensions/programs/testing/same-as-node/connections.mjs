// Connection options, and what the peer sees when a connection is closed.
import http from 'node:http';
import net from 'node:net';

const server = http.createServer((request, response) => {
  if (request.url === '/silent') return;
  response.writeHead(200, [
    ['set-cookie', 'a=1'],
    ['Set-Cookie', 'b=2'],
  ]);
  response.end(`${response.getHeader('date')}`);
});
let ended;
server.on('upgrade', (_request, socket) => {
  ended = new Promise((done) => {
    socket.on('end', () => done('end')).on('error', ({ code }) => done(code));
  });
  socket.write('HTTP/1.1 101 Switching Protocols\r\nConnection: Upgrade\r\nUpgrade: x\r\n\r\n');
});
const get = (options) =>
  new Promise((done) => {
    const request = http.get({ port: server.address().port, ...options }, async (response) => {
      const { date, 'set-cookie': cookies } = response.headers;
      done([date?.length, cookies, String(await response.toArray())]);
    });
    request.on('error', ({ code, message }) => done(code ?? message));
    request.on('timeout', () => request.destroy(new Error('too slow')));
    request.on('upgrade', (_response, socket) => {
      socket.destroy();
      done('upgraded');
    });
  });
server.listen(0, async () => {
  const lookup = (name, { all }, found) => {
    console.log('lookup', name, all);
    found(null, all ? [{ address: '127.0.0.1', family: 4 }] : '127.0.0.1', 4);
  };
  console.log(await get({ host: 'orders.internal', lookup, localAddress: null }));
  console.log(await get({ path: '/silent', agent: new http.Agent({ timeout: 30 }) }));
  console.log(await get({ path: '/silent', signal: AbortSignal.timeout(30) }));
  console.log(await get({ headers: { Connection: 'Upgrade', Upgrade: 'x' } }));
  console.log(await ended);
  const socket = net.connect({ port: server.address().port, signal: AbortSignal.timeout(30) });
  socket.on('error', ({ name, code }) => console.log(name, code));
  setTimeout(() => process.exit(), 100);
});
