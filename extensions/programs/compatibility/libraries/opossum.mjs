import { createServer } from 'node:http';
import { deepEqual } from 'node:assert/strict';
import CircuitBreaker from 'opossum';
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
    const breaker = new CircuitBreaker((port) => fetch(`http://server:${port}`), {
      timeout: 3000,
      resetTimeout: 1000,
    });
    await breaker.fire(81).catch(() => {});
    deepEqual(breaker.opened, true);
    await new Promise((resolve) => setTimeout(resolve, 1500));
    deepEqual((await breaker.fire(80)).status, 200);
  },
});
