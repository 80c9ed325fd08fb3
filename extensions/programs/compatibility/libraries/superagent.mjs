import { createServer } from 'node:http';
import { deepEqual } from 'node:assert/strict';
import superagent from 'superagent';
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
    const { body } = await superagent.post('http://server/a').send({ count: 2 });
    deepEqual(body, { method: 'POST', url: '/a', body: '{"count":2}' });
  },
});
