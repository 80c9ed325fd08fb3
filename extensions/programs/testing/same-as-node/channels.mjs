// Diagnostics channels of sockets, servers, child processes and threads, and whether a lookup requests all addresses.
import { fork } from 'node:child_process';
import dgram from 'node:dgram';
import { subscribe } from 'node:diagnostics_channel';
import { once } from 'node:events';
import net from 'node:net';
import { Worker } from 'node:worker_threads';

const listening = ['asyncStart', 'asyncEnd', 'error'].map((event) => `tracing:net.server.listen:${event}`);
for (const name of [...listening, 'net.client.socket', 'udp.socket', 'child_process', 'worker_threads'])
  subscribe(name, (message, from) => {
    const values = Object.values(message).map((value) => value.code ?? value.constructor.name);
    console.log(from, Object.keys(message).join(), values.join());
  });

dgram.createSocket('udp4').close();
const server = net.createServer((socket) => socket.end());
server.listen(0, '127.0.0.1');
await once(server, 'listening');
const { port } = server.address();
const second = net.createServer().listen(port, '127.0.0.1');
console.log((await once(second, 'error'))[0].code);

const address = '127.0.0.1';
const lookup = (_host, { all }, done) => {
  console.log('asked for all', all);
  if (all) done(null, [{ address, family: 4 }]);
  else done(null, address, 4);
};
for (const selects of [true, false])
  for (const options of [{}, { autoSelectFamily: !selects }, { localAddress: address }, { family: 4 }]) {
    net.setDefaultAutoSelectFamily(selects);
    const socket = net.connect({ host: 'some.test', port, lookup, ...options }).resume();
    await once(socket, 'close');
  }
server.close();

await once(
  fork(new URL('children.child.mjs', import.meta.url), { silent: true }).on('spawn', function () {
    this.kill();
  }),
  'exit',
);
await new Worker('', { eval: true }).terminate();
