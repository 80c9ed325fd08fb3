// Server push, files, ALTSVC, diagnostics channels, and the requests that a server rejects.
import { subscribe } from 'node:diagnostics_channel';
import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import http2 from 'node:http2';
import { tmpdir } from 'node:os';
import { text } from 'node:stream/consumers';

const folder = mkdtempSync(`${tmpdir()}/h2-`);
writeFileSync(`${folder}/page`, '0123456789'.repeat(20_000));

const ROUTES = {
  '/push': (stream) => {
    stream.pushStream({ ':path': '/style' }, (_error, pushed) => pushed.end('pushed body'));
    stream.end('page');
  },
  '/file': (stream) => stream.respondWithFile(`${folder}/page`),
  '/part': (stream) => stream.respondWithFile(`${folder}/page`, {}, { offset: 3, length: 4 }),
  '/moved': (stream) => {
    stream.session.altsvc('h2=":81"', stream.id);
    stream.end('moved');
  },
};
const server = http2.createServer().on('stream', (stream, headers) => ROUTES[headers[':path']](stream));
await once(server.listen(0, '127.0.0.1'), 'listening');
const session = http2.connect(`http://127.0.0.1:${server.address().port}`);
session.on('altsvc', (...values) => console.log('altsvc', values));
const paths = [];
subscribe('http2.server.stream.start', ({ headers }) => paths.push(headers[':path']));

const pushed = once(session, 'stream').then(async ([stream, headers]) => [
  headers[':path'],
  await text(stream),
]);
for (const path of Object.keys(ROUTES)) {
  const body = await text(session.request({ ':path': path }));
  console.log(path, body.length, body.slice(0, 4));
}
console.log(await pushed, paths);

const [error] = await once(session.request({ ':path': '/a b' }), 'error');
console.log(error.message);
session.close();
server.close();
rmSync(folder, { recursive: true });
