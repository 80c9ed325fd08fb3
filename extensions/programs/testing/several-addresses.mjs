import net from 'node:net';

/** Connects to a host name that resolves to these addresses, and logs the outcome of each attempt. */
function attempt(port, ...addresses) {
  const lookup = (_name, _options, done) =>
    done(
      null,
      addresses.map((address) => ({ address, family: 4 })),
    );
  const socket = net.connect({ host: 'orders', port, lookup });
  for (const event of ['connectionAttemptFailed', 'connectionAttemptTimeout'])
    socket.on(event, (address) => console.log(event, address));
  socket.on('connect', () => console.log('connected to', socket.remoteAddress) ?? socket.destroy());
  socket.on('error', ({ name, errors }) => console.log(name, ...errors.map(({ code }) => code)));
  return new Promise((done) => socket.on('close', done));
}

// The second node of the run is this one, and the first has no server.
net.createServer((socket) => socket.resume()).listen(80);
await attempt(80, '10.0.0.1', '127.0.0.1');
await attempt(81, '10.0.0.1', '127.0.0.1');
