// Headers before and after a response, flow control, limits, settings, pings and timeouts of HTTP/2.
import { once } from 'node:events';
import http2 from 'node:http2';
import { pipeline } from 'node:stream/promises';
import { text } from 'node:stream/consumers';
import { setTimeout as wait } from 'node:timers/promises';

const codeOf = (action) => {
  try {
    action();
    return 'nothing';
  } catch ({ name, code }) {
    return `${name} ${code}`;
  }
};

const answers = {
  '/early': (stream) => stream.end('early'),
  '/head'(stream) {
    stream.respond({ 'content-length': 5 });
    stream.end('12345');
  },
  '/hints'(stream) {
    stream.additionalHeaders({ ':status': 103, link: 'x' });
    stream.respond({ 'x-a': ['1', '2'] }, { endStream: true });
  },
  '/large'(stream) {
    stream.respond();
    console.log(stream.write(Buffer.alloc(1_000_000, 'x')), stream.writableNeedDrain);
    stream.once('drain', () => {
      console.log('drain');
      stream.end();
    });
  },
  '/wrong'(stream) {
    console.log(codeOf(() => stream.respond({ ':status': 100 })));
    console.log(codeOf(() => stream.respond({ ':path': 'x' })));
    stream.respond({ ':status': 404 }, { endStream: true });
    console.log(codeOf(() => stream.respond()));
  },
};

const server = http2.createServer({ settings: { maxConcurrentStreams: 2 } });
server.on('session', (session) => session.on('close', () => console.log('session closed')));
server.on('sessionError', ({ code }) => console.log('session error', code));
server.on('stream', async (stream, { ':path': path }) => {
  stream.on('error', ({ code }) => console.log('server', code));
  if (path in answers) {
    answers[path](stream);
    return;
  }
  await wait(path === '/1' ? 30 : 0);
  stream.respond();
  stream.end(`${path} ${await text(stream)}`);
});
server.listen(0);
await once(server, 'listening');
const session = http2.connect(`http://localhost:${server.address().port}`);
session.on('localSettings', (settings) => console.log('local', settings.initialWindowSize));
const [remote] = await once(session, 'remoteSettings');
console.log('remote', remote.maxConcurrentStreams, remote.initialWindowSize);
await wait(10);
const all = ['/1', '/2', '/3', '/4'].map((path) => text(session.request({ ':path': path })));
console.log(await Promise.all(all));

const hints = session.request({ ':path': '/hints' });
hints.on('headers', (headers) => console.log(headers[':status'], headers.link));
const [headers] = await once(hints, 'response');
console.log(headers[':status'], headers['x-a']);
hints.resume();
await once(hints, 'close');

const large = session.request({ ':path': '/large' });
await once(large, 'response');
await wait(50);
console.log('reads');
console.log((await text(large)).length);

const head = session.request({ ':path': '/head', ':method': 'HEAD' });
console.log((await once(head, 'response'))[0]['content-length'], await text(head));
await text(session.request({ ':path': '/wrong' }));
const early = session.request({ ':path': '/early', ':method': 'POST' });
early.write('the first part');
console.log(await text(early));
await wait(20);
console.log(early.destroyed, early.rstCode, early.writableEnded);

const words = async function* () {
  yield 'a';
  await wait(5);
  yield 'b';
};
const echo = session.request({ ':path': '/echo', ':method': 'POST' });
await pipeline(words, echo, async (answer) => console.log(await text(answer)));

session.settings({ initialWindowSize: 100_000 }, (error, settings, ms) =>
  console.log(error, settings.initialWindowSize, typeof ms),
);
await wait(10);
console.log(codeOf(() => session.settings({ maxFrameSize: 1 })));
console.log(codeOf(() => session.ping(Buffer.alloc(3), () => {})));
console.log(codeOf(() => session.socket.write('x')));
session.setTimeout(30, () => console.log('timeout'));
await wait(60);
session.on('error', () => {});
session.destroy(new Error('enough'));
await wait(50);
process.exit();
