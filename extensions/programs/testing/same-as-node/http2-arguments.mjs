// Invalid arguments to HTTP/2 sessions, streams and servers.
import { once } from 'node:events';
import http2 from 'node:http2';
import { Socket } from 'node:net';
import tls from 'node:tls';

const shown = (value) => JSON.stringify(value) ?? String(value);

function tryCall(name, action, ...given) {
  const title = `${name} ${given.map(shown).join(', ')}`;
  try {
    const value = action(...given);
    console.log(title, typeof value === 'object' && value !== null ? value.constructor.name : value);
  } catch ({ name: kind, code, message }) {
    console.log(title, kind, code, message);
  }
}

for (const options of [
  5,
  null,
  { settings: 5 },
  { maxSessionInvalidFrames: 'x' },
  { maxSessionRejectedStreams: -1 },
  { unknownProtocolTimeout: 'x' },
  { remoteCustomSettings: 5 },
]) {
  tryCall('createServer', http2.createServer, options);
  tryCall('createSecureServer', http2.createSecureServer, options);
}

/** Creates and destroys a session on a socket that never connects. */
const openUnconnected = (authority, options) => {
  const session = http2.connect(authority, { ...options, createConnection: () => new Socket() });
  session.on('error', () => {}).destroy();
  return session;
};
for (const authority of [5, null, 'x']) tryCall('connect', openUnconnected, authority);
tryCall('connect', openUnconnected, 'http://x', { settings: { maxFrameSize: 1 } });
tryCall('connect', openUnconnected, 'http://x', { remoteCustomSettings: 5 });

const server = http2.createServer({ settings: {} });
server.on('stream', (stream) => {
  const respond = (headers) => stream.respond(headers);
  const add = (headers) => stream.additionalHeaders(headers);
  tryCall('additionalHeaders', add, { ':status': 101 });
  tryCall('additionalHeaders', add, { ':status': 200 });
  tryCall('respond', respond, 5);
  stream.end('x');
});
server.on('request', ({ socket }) => {
  console.log(typeof socket.destroy, socket.writable, socket.destroyed);
  tryCall('socket.write', () => socket.write);
});
server.listen(0, '127.0.0.1');
await once(server, 'listening');
const session = http2.connect(`http://127.0.0.1:${server.address().port}`);
await once(session, 'connect');
for (const [headers, options] of [
  [5],
  [{}, 5],
  [{}, { endStream: 5 }],
  [{ ':method': 'CONNECT' }],
  [{ ':method': 'CONNECT', ':authority': 'a', ':path': '/' }],
])
  tryCall('request', (...given) => session.request(...given), headers, options);
tryCall('ping', () => session.ping(Buffer.alloc(3), () => {}));
tryCall('ping', () => session.ping('x', () => {}));
tryCall('ping', () => session.ping());
tryCall('settings', () => session.settings(5));
tryCall('goaway', () => session.goaway('x'));
tryCall('goaway', () => session.goaway(0, 'x'));
tryCall('goaway', () => session.goaway(0, 0, 5));
tryCall('setLocalWindowSize', () => session.setLocalWindowSize(-1));
tryCall('socket.destroy', () => session.socket.destroy);
const stream = session.request();
console.log(stream.headersSent);
stream.resume();
await once(stream, 'close');
session.close(5);
tryCall('request', () => session.request().on('error', ({ code }) => console.log(code)));
await once(session, 'close');
tryCall('request', () => session.request().on('error', ({ code }) => console.log(code)));
server.close();
console.log(server instanceof tls.Server, http2.createSecureServer() instanceof tls.Server);
