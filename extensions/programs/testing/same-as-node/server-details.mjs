// The internals of servers and sockets that packages read, listen errors, and rejected connections.
import { once } from 'node:events';
import http from 'node:http';
import net from 'node:net';
import { setTimeout as wait } from 'node:timers/promises';
import { printOutcomes } from './outcomes.lib.mjs';

const HOST = '127.0.0.1';
printOutcomes({
  'no listener': () => http.createServer({}, 1),
  'no options': () => net.createServer('a'),
  'a port that is none': () => net.createServer().listen(true),
});
for (const server of [net.createServer(), http.createServer()]) {
  console.log(Object.keys(server).sort().join(), server instanceof net.Server);
  console.log(server.listenerCount('listening'), server.listenerCount('connection'), server._connections);
}
const [{ code, syscall }] = await once(net.createServer().listen(0, '192.0.2.1'), 'error');
console.log(code, syscall);

const server = net.createServer((socket) => socket.on('error', () => {}).resume());
server.maxConnections = 1;
await once(server.listen(0, HOST), 'listening');
const { port } = server.address();
const first = net.connect(port, HOST);
const [accepted] = await once(server, 'connection');
console.log(accepted.server === server, server._connections, Object.keys(accepted).includes('connection'));
net.connect(port, HOST).on('error', () => {});
const [told] = await once(server, 'drop');
console.log(Object.entries(told).map(([name, value]) => `${name} ${value > 0 ? 'PORT' : value}`));
printOutcomes({
  'a text that is no buffer': () => first.write('text', 'buffer'),
  'no milliseconds': () => first.setTimeout('a'),
});
console.log(first.timeout);
first.destroy();
server.close();

// The peer has sent its FIN and closed the connection, so a write fails.
const leaving = net.createServer((socket) => socket.destroy()).listen(0, HOST);
await once(leaving, 'listening');
const client = net.connect({ port: leaving.address().port, host: HOST, allowHalfOpen: true }).resume();
await once(client, 'end');
client.on('error', ({ message }) => console.log(message));
for (let time = 0; time < 3; time += 1) {
  client.write('late');
  await wait(10);
}
leaving.close();
