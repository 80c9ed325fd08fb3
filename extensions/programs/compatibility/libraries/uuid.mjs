import { createServer } from 'node:http';
import { deepEqual } from 'node:assert/strict';
import { v4, v7, validate } from 'uuid';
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
    const answer = await (await fetch(`http://server/${v4()}`)).json();
    deepEqual([validate(answer.url.slice(1)), validate(v7())], [true, true]);
  },
});
