// Invalid arguments to HTTP/2 sessions, streams and servers.
import { once } from 'node:events';
import http2 from 'node:http2';
import { Socket } from 'node:net';
import tls from 'node:tls';

const shown = (value) => JSON.stringify(value) ?? String(value);

function tried(name, action, ...given) {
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
  tried('createServer', http2.createServer, options);
  tried('createSecureServer', http2.createSecureServer, options);
}

/** Creates and destroys a session on a socket that never connects. */
const unconnected = (authority, options) => {
  const session = http2.connect(authority, { ...options, createConnection: () => new Socket() });
  session.on('error', () => {}).destroy();
  return session;
};
for (const authority of [5, null, 'x']) tried('connect', unconnected, authority);
tried('connect', unconnected, 'http://x', { settings: { maxFrameSize: 1 } });
tried('connect', unconnected, 'http://x', { remoteCustomSettings: 5 });

const server = http2.createServer({ settings: {} });
server.on('stream', (stream) => {
  const respond = (headers) => stream.respond(headers);
  const add = (headers) => stream.additionalHeaders(headers);
  tried('additionalHeaders', add, { ':status': 101 });
  tried('additionalHeaders', add, { ':status': 200 });
  tried('respond', respond, 5);
  stream.end('x');
});
server.on('request', ({ socket }) => {
  console.log(typeof socket.destroy, socket.writable, socket.destroyed);
  tried('socket.write', () => socket.write);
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
  tried('request', (...given) => session.request(...given), headers, options);
tried('ping', () => session.ping(Buffer.alloc(3), () => {}));
tried('ping', () => session.ping('x', () => {}));
tried('ping', () => session.ping());
tried('settings', () => session.settings(5));
tried('goaway', () => session.goaway('x'));
tried('goaway', () => session.goaway(0, 'x'));
tried('goaway', () => session.goaway(0, 0, 5));
tried('setLocalWindowSize', () => session.setLocalWindowSize(-1));
tried('socket.destroy', () => session.socket.destroy);
const stream = session.request();
console.log(stream.headersSent);
stream.resume();
await once(stream, 'close');
session.close(5);
tried('request', () => session.request());
await once(session, 'close');
tried('request', () => session.request());
server.close();
console.log(server instanceof tls.Server, http2.createSecureServer() instanceof tls.Server);
