// What both ends see when an HTTP/2 request or connection fails.
import { once } from 'node:events';
import http2 from 'node:http2';
import { text } from 'node:stream/consumers';
import { setTimeout as wait } from 'node:timers/promises';

const { constants } = http2;
const server = http2.createServer();
server.on('stream', (stream, headers) => {
  const path = headers[':path'];
  stream.on('aborted', () => console.log('server aborted', path, stream.rstCode));
  stream.on('error', ({ code, message }) => console.log('server error', path, code, message));
  stream.on('close', () => console.log('server close', path, stream.rstCode));
  if (path === '/refused') stream.close(constants.NGHTTP2_REFUSED_STREAM);
  if (path === '/refused' || path === '/silent') return;
  stream.respond({ ':status': 200 });
  if (path === '/broken') stream.destroy(new Error('broken'));
  else if (path === '/gone') stream.write('part', () => setTimeout(() => stream.session.destroy(), 20));
  else if (path === '/late') setTimeout(() => stream.end('late'), 50);
  else stream.end('done');
});
server.listen(0);
await once(server, 'listening');
const { port } = server.address();
const connect = () => {
  const session = http2.connect(`http://localhost:${port}`);
  session.on('error', ({ code }) => console.log('session error', code));
  return session;
};
const waitForClose = async (stream, name) => {
  stream.on('error', ({ code, message }) => console.log('error', name, code, message));
  stream.resume();
  await new Promise((done) => stream.on('close', done));
  console.log('close', name, stream.rstCode, stream.aborted);
  await wait(20);
};

const session = connect();
const canceled = session.request({ ':path': '/silent' });
setTimeout(() => canceled.close(constants.NGHTTP2_CANCEL), 20);
await waitForClose(canceled, 'canceled');
await waitForClose(session.request({ ':path': '/silent' }, { signal: AbortSignal.timeout(20) }), 'signal');
await waitForClose(session.request({ ':path': '/broken' }), 'broken');
await waitForClose(session.request({ ':path': '/refused' }), 'refused');
const slow = session.request({ ':path': '/silent' });
slow.setTimeout(20, () => slow.close());
await waitForClose(slow, 'slow');

const late = session.request({ ':path': '/late' });
await once(late, 'response');
session.close(() => console.log('session closed'));
console.log(session.closed, session.destroyed, await text(late));
await once(session, 'close');
await waitForClose(connect().request({ ':path': '/gone' }), 'gone');

const none = http2.connect('http://localhost:1');
none.on('error', ({ code }) => console.log('session error', code));
await waitForClose(none.request(), 'none');

for (const headers of [{ connection: 'close' }, { ':unknown': 'x' }, { age: ['1', '2'] }])
  try {
    connect().request(headers);
  } catch ({ code, message }) {
    console.log(code, message);
  }

process.exit();
