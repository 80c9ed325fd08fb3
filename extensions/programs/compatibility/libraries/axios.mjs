import { deepEqual } from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { Agent, createServer as createSecureServer } from 'node:https';
import axios from 'axios';
import { exchange, outcome } from './exchange.mjs';

export { outcome };

/** Over http and https, with an agent of its own. */
const URLS = ['http://server/a', 'https://server/a'];

const pem = (name) => readFileSync(`certificates/${name}.pem`);

function answer(request, response) {
  const { method, url } = request;
  let body = '';
  request.on('data', (data) => (body += data));
  request.on('end', () => {
    response.setHeader('content-type', 'application/json');
    response.end(JSON.stringify({ method, url, body }));
  });
}

await exchange({
  serve() {
    createServer(answer).listen(80);
    createSecureServer({ key: pem('server'), cert: pem('server') }, answer).listen(443);
  },
  async runClient() {
    const httpsAgent = new Agent({ ca: pem('authority') });
    for (const url of URLS) {
      const { data } = await axios.post(url, { count: 2 }, { httpsAgent, timeout: 1000 });
      deepEqual(data, { method: 'POST', url: '/a', body: '{"count":2}' });
    }
  },
});
