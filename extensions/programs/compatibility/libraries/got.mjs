import { createServer } from 'node:http';
import { deepEqual } from 'node:assert/strict';
import got from 'got';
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
    // Otherwise it would accept every encoding that this version of Node supports.
    const headers = { 'accept-encoding': 'gzip' };
    const answer = await got
      .post('http://server/a', { headers, json: { count: 2 }, timeout: { request: 1000 } })
      .json();
    deepEqual(answer, { method: 'POST', url: '/a', body: '{"count":2}' });
  },
});
