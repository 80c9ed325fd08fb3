import { createServer } from 'node:http';
import { deepEqual } from 'node:assert/strict';
import pRetry from 'p-retry';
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
    const answer = await pRetry(
      async (attempt) => (await fetch(attempt < 3 ? 'http://server:81' : 'http://server')).json(),
      {
        retries: 4,
      },
    );
    deepEqual(answer, { method: 'GET', url: '/', body: '' });
  },
});
