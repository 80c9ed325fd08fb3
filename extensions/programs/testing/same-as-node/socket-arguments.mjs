// Invalid arguments to sockets and servers.
import { once } from 'node:events';
import http from 'node:http';
import https from 'node:https';
import net from 'node:net';
import tls from 'node:tls';

function tryCall(name, action, given) {
  try {
    action(given);
    console.log(name, JSON.stringify(given), 'taken');
  } catch ({ name: kind, code, message }) {
    console.log(name, JSON.stringify(given), kind, code, message);
  }
}

const own = net.createServer((socket) => socket.destroy()).listen(0, '127.0.0.1');
await once(own, 'listening');
const { port } = own.address();

/** Connects to the server above, unless the options are invalid. */
const connect = (options) => {
  const place = 'port' in options ? {} : { port, host: '127.0.0.1' };
  net.connect({ ...place, ...options }).on('error', () => {}).destroy(); // prettier-ignore
};
for (const options of [
  { port: 'x' },
  { port: -1 },
  { port: 70_000 },
  { port: {} },
  { path: 5 },
  { host: 5 },
  { localPort: 'x' },
  { localAddress: 'x' },
  { lookup: 5 },
  { host: 'localhost', lookup: 5 },
  { host: 'localhost', family: 9 },
  { host: 'localhost', hints: 12_345 },
  { autoSelectFamily: 5 },
  { autoSelectFamilyAttemptTimeout: 'x' },
  { timeout: 'x' },
  { keepAliveInitialDelay: 'x' },
  { fd: 'x' },
])
  tryCall('connect', connect, options);

for (const options of [null, { fd: -1 }, { keepAliveInitialDelay: 'x' }, { objectMode: true }])
  tryCall('Socket', (given) => new net.Socket(given), options);
for (const options of [5, null, { highWaterMark: 'x' }, { keepAliveInitialDelay: 'x' }])
  tryCall('createServer', net.createServer, options);

for (const place of [
  -1,
  0.5,
  70_000,
  {},
  { port: 'x' },
  { port: true },
  { port: 0, host: 5 },
  { port: 0, signal: 5 },
  { path: 5 },
  { fd: 'x' },
  null,
])
  tryCall('listen', (given) => net.createServer().listen(given).close(), place);

const { allowHalfOpen, noDelay, keepAlive, keepAliveInitialDelay } = net.createServer({ noDelay: 1 });
console.log(allowHalfOpen, noDelay, keepAlive, keepAliveInitialDelay);
console.log(http.createServer() instanceof net.Server, https.createServer() instanceof tls.Server);
console.log(net.createServer() instanceof tls.Server, tls.createServer() instanceof net.Server);
own.close();
