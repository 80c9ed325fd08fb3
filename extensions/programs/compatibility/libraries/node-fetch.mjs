import { createServer } from 'node:http';
import { deepEqual } from 'node:assert/strict';
import fetch from 'node-fetch';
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
    const answer = await fetch('http://server/a', { method: 'POST', body: 'hello' });
    deepEqual(await answer.json(), { method: 'POST', url: '/a', body: 'hello' });
  },
});
