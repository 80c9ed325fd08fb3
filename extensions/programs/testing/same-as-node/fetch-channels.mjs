import { subscribe } from 'node:diagnostics_channel';
import { once } from 'node:events';
import { createServer } from 'node:http';

const server = createServer(({ url, headers, socket }, response) => {
  if (url === '/reset') socket.destroy();
  else response.writeHead(201).end(headers.traceparent);
});
await once(server.listen(0, '127.0.0.1'), 'listening');
const origin = `http://127.0.0.1:${server.address().port}`;

subscribe('undici:request:create', ({ request }) => {
  console.log('create', request.method, request.path, request.origin === origin, request.completed);
  request.addHeader('traceparent', 'traced');
});
subscribe('undici:request:headers', ({ response }) =>
  console.log('headers', response.statusCode, response.statusText, Buffer.isBuffer(response.headers[0])),
);
subscribe('undici:request:trailers', ({ request }) => console.log('trailers', request.completed));
subscribe('undici:request:error', ({ request, error }) =>
  console.log('error', request.path, error instanceof Error),
);

console.log(await (await fetch(`${origin}/orders?page=1`, { method: 'POST', body: 'a' })).text());
console.log(await fetch(`${origin}/reset`).catch(({ message }) => message));
server.close();
