import { createServer } from 'node:http';
import { equal } from 'node:assert/strict';
import pino from 'pino';
import { exchange, outcome } from './exchange.mjs';

export { outcome };

const log = pino({ name: 'orders' });

await exchange({
  serve() {
    createServer((request, response) => {
      log.info({ url: request.url }, 'asked');
      response.end('answered');
    }).listen(80);
  },
  async runClient() {
    const answer = await (await fetch('http://server')).text();
    log.child({ answer }).warn('done');
    equal(answer, 'answered');
  },
});
