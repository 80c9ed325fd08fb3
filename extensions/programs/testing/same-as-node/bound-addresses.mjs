import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import { connect, createServer } from 'node:net';
import { resultOf } from './outcomes.lib.mjs';

const BINDINGS = [
  {},
  { host: '0.0.0.0' },
  { host: '127.0.0.1' },
  { host: '127.0.0.2' },
  { host: '::' },
  { host: '::', ipv6Only: true },
  { host: '::1' },
];

async function listen(binding, port, name) {
  const server = createServer((socket) => socket.end(name)).listen({ ...binding, port });
  await once(server, 'listening');
  return server;
}

async function nameAt(host, port) {
  const [name] = await once(connect({ host, port }), 'data');
  return String(name);
}

for (const one of BINDINGS)
  for (const other of BINDINGS) {
    const servers = [await listen(one, 0, 'first')];
    const { port } = servers[0].address();
    const results = [await resultOf(async () => servers.push(await listen(other, port, 'second')))];
    for (const host of ['127.0.0.1', '127.0.0.2', '::1'])
      results.push(await resultOf(() => nameAt(host, port)));
    console.log('tcp', JSON.stringify([one, other]), ...results);
    for (const server of servers) await once(server.close(), 'close');
  }

async function bind({ host = '0.0.0.0', ipv6Only }, port) {
  const socket = createSocket({ type: host.includes(':') ? 'udp6' : 'udp4', ipv6Only }).unref();
  await once(socket.bind(port, host), 'listening');
  return socket;
}

for (const one of BINDINGS)
  for (const other of BINDINGS) {
    const sockets = [await bind(one, 0)];
    const result = await resultOf(async () => sockets.push(await bind(other, sockets[0].address().port)));
    console.log('udp', JSON.stringify([one, other]), result);
    for (const socket of sockets) await once(socket.close(), 'close');
  }
