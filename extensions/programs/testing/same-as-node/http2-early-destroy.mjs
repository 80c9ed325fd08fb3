// What a client gets of a response whose stream is destroyed at once.
import { once } from 'node:events';
import http2 from 'node:http2';

const BEFORE_DESTROY = {
  headers: (stream) => stream.respond({}),
  empty: (stream) => stream.respond({}, { endStream: true }),
  part: (stream) => stream.write('body'),
  whole: (stream) => stream.end('body'),
};
const server = http2.createServer().on('stream', (stream, headers) => {
  BEFORE_DESTROY[headers[':path'].slice(1)](stream);
  stream.destroy();
});
await once(server.listen(0, '127.0.0.1'), 'listening');
const session = http2.connect(`http://127.0.0.1:${server.address().port}`);
for (const name of Object.keys(BEFORE_DESTROY)) {
  const request = session.request({ ':path': `/${name}` });
  request.on('response', () => console.log(name, 'response'));
  request.on('data', (data) => console.log(name, String(data)));
  await once(request, 'close');
  console.log(name, 'closed', request.rstCode);
}
session.close();
server.close();
