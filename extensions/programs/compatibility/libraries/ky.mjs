import { createServer } from 'node:http';
import { deepEqual } from 'node:assert/strict';
import ky from 'ky';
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
    const answer = await ky.post('http://server/a', { json: { count: 2 } }).json();
    deepEqual(answer, { method: 'POST', url: '/a', body: '{"count":2}' });
  },
});
