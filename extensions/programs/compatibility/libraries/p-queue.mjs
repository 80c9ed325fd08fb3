import { createServer } from 'node:http';
import { deepEqual } from 'node:assert/strict';
import PQueue from 'p-queue';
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
    const queue = new PQueue({ concurrency: 2, interval: 100, intervalCap: 2 });
    const urls = ['/1', '/2', '/3', '/4'];
    const answers = urls.map((path) => queue.add(async () => (await fetch(`http://server${path}`)).json()));
    deepEqual(
      (await Promise.all(answers)).map(({ url }) => url),
      urls,
    );
  },
});
