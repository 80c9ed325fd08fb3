// HTTP/2 requests to servers that use the stream API, and to servers that use the compatibility API.
import { once } from 'node:events';
import http2 from 'node:http2';
import { text } from 'node:stream/consumers';

const server = http2.createServer();
server.on('stream', (stream, headers, flags) => {
  console.log('stream', headers[':method'], headers[':path'], headers['x-word'], headers.cookie, flags);
  stream.respond({ ':status': 200, 'set-cookie': ['a=1', 'b=2'], date: 'today' }, { waitForTrailers: true });
  stream.on('wantTrailers', () => stream.sendTrailers({ 'x-sum': '3' }));
  stream.pipe(stream);
});
server.listen(0);
await once(server, 'listening');
const session = http2.connect(`http://localhost:${server.address().port}`);
const [connected] = await once(session, 'connect');
console.log(connected === session, session.alpnProtocol, session.encrypted, session.connecting);
const stream = session.request({
  ':method': 'POST',
  ':path': '/words',
  'X-Word': 'one',
  cookie: ['a=1', 'b=2'],
});
stream.on('trailers', (trailers, flags) => console.log('trailers', trailers['x-sum'], flags));
stream.on('close', () => console.log('close', stream.rstCode, stream.destroyed));
stream.write('hello, ');
stream.end('world');
const [headers, flags] = await once(stream, 'response');
console.log(headers, flags);
console.log(await text(stream));

const large = session.request({ ':method': 'POST', ':path': '/large' });
large.end('x'.repeat(300_000));
console.log((await text(large)).length);
await new Promise((done) =>
  session.ping(Buffer.from('12345678'), (error, _ms, data) => done(console.log(error, String(data)))),
);
session.close();
await once(session, 'close');
console.log('closed', session.destroyed);
server.close();
await once(server, 'close');

const old = http2.createServer((request, response) => {
  console.log(request.method, request.url, request.httpVersion, request.headers['x-a']);
  if (request.url === '/none') {
    response.writeHead(204).end();
    return;
  }
  response.setHeader('X-Kind', 'old');
  response.writeHead(201, { 'content-type': 'text/plain' });
  request.on('data', (data) => response.write(data));
  request.on('end', () => response.end('!'));
});
old.listen(0, async () => {
  const client = http2.connect(`http://localhost:${old.address().port}`);
  for (const [path, body] of [['/echo', 'hi'], ['/none']]) {
    const asked = client.request({ ':method': 'PUT', ':path': path, 'x-a': '1' });
    asked.end(body);
    const [answer] = await once(asked, 'response');
    console.log(answer[':status'], answer['x-kind'], typeof answer.date, await text(asked));
  }
  client.destroy();
  old.close(() => console.log('end'));
});
