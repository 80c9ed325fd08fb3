import { subscribe } from 'node:diagnostics_channel';
import { once } from 'node:events';
import { createServer } from 'node:http';

const server = createServer(({ url, headers, socket }, response) => {
  if (url === '/reset') socket.destroy();
  response.writeHead(201).addTrailers({ sum: '7' });
  response.end(headers.traceparent);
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
subscribe('undici:request:trailers', ({ request, trailers }) =>
  console.log('trailers', request.completed, trailers.join()),
);
for (const name of ['beforeConnect', 'connected', 'connectError'])
  subscribe(`undici:client:${name}`, ({ connectParams, error }) =>
    console.log(name, connectParams.hostname, error?.code),
  );
subscribe('undici:client:sendHeaders', ({ headers, socket }) =>
  console.log(
    headers.split('\r\n')[0],
    headers.includes('traced\r\n'),
    origin.endsWith(`:${socket.remotePort}`),
  ),
);
for (const name of ['bodyChunkSent', 'bodySent', 'bodyChunkReceived'])
  subscribe(`undici:request:${name}`, ({ chunk = [] }) => console.log(name, String(Buffer.from(chunk))));
subscribe('undici:request:error', ({ request, error }) =>
  console.log('error', request.path, error instanceof Error),
);

console.log(await (await fetch(`${origin}/orders?page=1`, { method: 'POST', body: 'a' })).text());
// Node reuses a connection only from the next iteration of the event loop.
await new Promise((resolve) => setTimeout(resolve, 20));
console.log(await fetch(`${origin}/reset`).catch(({ message }) => message));
server.close();
console.log(await fetch(origin).catch(({ message }) => message));
