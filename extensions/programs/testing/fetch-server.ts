import { createServer } from 'node:http';
import { text } from 'node:stream/consumers';
import { gzipSync } from 'node:zlib';

/** The number of connections that clients have opened. */
export let connections = 0;

const LONG = 'x'.repeat(200_000);

createServer((request, response) => {
  switch (request.url ?? '') {
    case '/chunked':
      response.write('one ');
      setTimeout(() => response.end('two'), 20);
      return;
    case '/until-close':
      response.shouldKeepAlive = false;
      response.removeHeader('transfer-encoding');
      response.useChunkedEncodingByDefault = false;
      response.write('all of ');
      response.end('it');
      return;
    case '/gzip':
      response.setHeader('content-encoding', 'gzip').end(gzipSync('packed'));
      return;
    case '/empty':
      response.writeHead(204).end();
      return;
    case '/moved':
      response.writeHead(302, { location: '/chunked' }).end();
      return;
    case '/cut':
      response.setHeader('content-length', 1000).write('half');
      setTimeout(() => request.socket.destroy(), 20);
      return;
    case '/drops':
      request.socket.destroy();
      return;
    case '/slow':
      response.write('a');
      return;
    case '/form':
      void text(request).then((body) => {
        const [, boundary = ''] = request.headers['content-type']?.split('boundary=') ?? [];
        response.end(body.split(`--${boundary}`).length === 3 ? 'ends as it begins' : body);
      });
      return;
    case '/headers':
      response.setHeader('set-cookie', ['a=1', 'b=2']).end(JSON.stringify(request.headers));
      return;
    default:
      response.end(LONG);
  }
})
  .on('connection', () => {
    connections += 1;
  })
  .listen(80);
