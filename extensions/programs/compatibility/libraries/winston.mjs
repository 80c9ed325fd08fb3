import { createServer } from 'node:http';
import { equal } from 'node:assert/strict';
import winston from 'winston';
import { exchange, outcome } from './exchange.mjs';

export { outcome };

const log = winston.createLogger({ transports: [new winston.transports.Console()] });

await exchange({
  serve() {
    createServer((request, response) => {
      log.info('asked', { url: request.url });
      response.end('answered');
    }).listen(80);
  },
  async runClient() {
    const answer = await (await fetch('http://server')).text();
    log.warn('done', { answer });
    equal(answer, 'answered');
  },
});
