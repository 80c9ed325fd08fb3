import { createServer } from 'node:http';
import { deepEqual } from 'node:assert/strict';
import { LRUCache } from 'lru-cache';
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
    let loads = 0;
    const cache = new LRUCache({
      max: 2,
      ttl: 1000,
      fetchMethod: async (path) => {
        loads += 1;
        return (await fetch(`http://server${path}`)).json();
      },
    });
    await cache.fetch('/a');
    deepEqual(await cache.fetch('/a'), { method: 'GET', url: '/a', body: '' });
    await new Promise((resolve) => setTimeout(resolve, 1500));
    await cache.fetch('/a');
    deepEqual(loads, 2);
  },
});
