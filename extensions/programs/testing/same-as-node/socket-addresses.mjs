// How sockets resolve the addresses of their servers.
import dns from 'node:dns';
import { once } from 'node:events';
import http from 'node:http';
import net from 'node:net';
import { inherits } from 'node:util';

const host = '127.0.0.1';
const server = net.createServer().listen(0, host);
await once(server, 'listening');
const { port } = server.address();

/** Returns both ends of the connection that `open` makes. */
async function connectPair(open) {
  const client = open();
  const [[accepted]] = await Promise.all([once(server, 'connection'), once(client, 'connect')]);
  return [client, accepted];
}
const close = (sockets) => sockets.forEach((socket) => socket.on('error', () => {}).destroy());

const found = [host, host, '127.0.0.2'].map((address) => ({ address, family: 4 }));
const lookup = (_name, _options, done) => setImmediate(done, null, found);
const several = await connectPair(() => net.connect({ host: 'orders.internal', port, lookup }));
console.log('tried', several[0].autoSelectFamilyAttemptedAddresses.join() === `${host}:${port}`);
close(several);

const { lookup: usual } = dns;
dns.lookup = (name, _options, done) => {
  console.log('the replaced lookup is asked for', name);
  done(null, found.slice(0, 1));
};
close(await connectPair(() => net.connect(port, 'localhost')));
dns.lookup = usual;

const { connect } = net.Socket.prototype;
net.Socket.prototype.connect = function (...given) {
  net.Socket.prototype.connect = connect;
  console.log('a wrapper is given', given.length, given[0][0].host);
  return connect.apply(this, given);
};
close(await connectPair(() => net.connect(port, host)));

const reused = new net.Socket();
for (const each of [net.createServer(), net.createServer()]) {
  await once(each.listen(0, host), 'listening');
  console.log('the port of a reused socket', reused.connect(each.address().port, host).remotePort);
  await once(reused, 'connect');
  console.log('is that of its current peer', reused.remotePort === each.address().port);
  await once(reused.destroy(), 'close');
  each.close();
}

const late = net.createServer().listen(0, host, () => console.log('listens although it is closed'));
await once(late.close(), 'close');

function Request(options) {
  http.ClientRequest.call(this, options);
}
inherits(Request, http.ClientRequest);
const web = http.createServer((_request, response) => response.end()).listen(server);
const [response] = await once(new Request({ host, port }).end(), 'response');
console.log('a request of an old class, to a server that has taken the port over', response.statusCode);
response.resume();
web.close();
