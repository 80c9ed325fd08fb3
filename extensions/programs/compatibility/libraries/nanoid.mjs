import { createServer } from 'node:http';
import { deepEqual } from 'node:assert/strict';
import { nanoid } from 'nanoid';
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
    const id = nanoid();
    deepEqual((await (await fetch(`http://server/${id}`)).json()).url, `/${id}`);
  },
});
