import { createServer } from 'node:http';
import { deepEqual, equal } from 'node:assert/strict';
import httpProxy from 'http-proxy';
import { exchange, outcome } from './exchange.mjs';

export { outcome };

await exchange({
  serve() {
    createServer((request, response) => {
      response.end(JSON.stringify([request.url, request.headers['x-forwarded-for'] !== undefined]));
    }).listen(8080);
    const proxy = httpProxy.createProxyServer({ target: 'http://localhost:8080', xfwd: true });
    proxy.on('error', (_error, _request, response) => response.writeHead(502).end());
    createServer((request, response) => {
      const target = request.url === '/gone' ? { target: 'http://localhost:1' } : {};
      proxy.web(request, response, target);
    }).listen(80);
  },
  async runClient() {
    deepEqual(await (await fetch('http://server/lamp?size=1')).json(), ['/lamp?size=1', true]);
    equal((await fetch('http://server/gone')).status, 502);
  },
});
