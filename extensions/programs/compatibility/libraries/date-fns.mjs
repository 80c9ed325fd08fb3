import { createServer } from 'node:http';
import { deepEqual } from 'node:assert/strict';
import { addDays, formatISO, isAfter } from 'date-fns';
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
    const tomorrow = addDays(new Date(), 1);
    const day = formatISO(tomorrow, { representation: 'date' });
    deepEqual((await (await fetch(`http://server/${day}`)).json()).url, '/2026-01-02');
    deepEqual(isAfter(tomorrow, new Date()), true);
  },
});
