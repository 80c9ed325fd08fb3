import { createServer } from 'node:http';
import { deepEqual } from 'node:assert/strict';
import { Mutex } from 'async-mutex';
import { exchange, outcome } from './exchange.mjs';

export { outcome };

await exchange({
  serve() {
    createServer((request, response) => {
      const { method, url } = request;
      let body = '';
      request.on('data', (data) => (body += data));
      request.on('end', () => {
        response.setHeader('content-type', 'application/json');
        response.end(JSON.stringify({ method, url, body }));
      });
    }).listen(80);
  },
  async runClient() {
    const mutex = new Mutex();
    const urls = [];
    const callServer = (path) =>
      mutex.runExclusive(async () => {
        urls.push(path);
        urls.push((await (await fetch(`http://server${path}`)).json()).url);
      });
    await Promise.all([callServer('/1'), callServer('/2')]);
    deepEqual(urls, ['/1', '/1', '/2', '/2']);
  },
});
