// HTTP/2 responses are delivered in the async context in which their requests were made.
import { AsyncLocalStorage } from 'node:async_hooks';
import { once } from 'node:events';
import http2 from 'node:http2';

const context = new AsyncLocalStorage();
const server = http2.createServer((request, response) => {
  context.run(request.url, () => {
    setTimeout(() => response.end(context.getStore()), 10);
  });
});
server.listen(0);
await once(server, 'listening');
const session = http2.connect(`http://localhost:${server.address().port}`);
await once(session, 'remoteSettings');
const sendRequest = (path) =>
  new Promise((done) => {
    const seen = [path];
    const request = session.request({ ':path': path });
    for (const event of ['response', 'data', 'end', 'close'])
      request.on(event, () => seen.push(event, context.getStore()));
    request.on('close', () => done(seen));
  });
console.log(await context.run('first', () => sendRequest('/1')));
console.log(
  await Promise.all([
    context.run('second', () => sendRequest('/2')),
    context.run('third', () => sendRequest('/3')),
  ]),
);
process.exit();
