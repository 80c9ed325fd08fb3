import { createServer } from 'node:http';
import { match } from 'node:assert/strict';
import client from 'prom-client';
import { exchange, outcome } from './exchange.mjs';

export { outcome };

await exchange({
  serve() {
    client.collectDefaultMetrics();
    const seconds = new client.Histogram({ name: 'answer_seconds', help: 'time to the answer' });
    createServer(async (_request, response) => {
      const end = seconds.startTimer();
      setTimeout(async () => {
        end();
        await client.register.metrics();
        // The other metrics include the version of Node.
        response.end(await client.register.getSingleMetricAsString('answer_seconds'));
      }, 100);
    }).listen(80);
  },
  async runClient() {
    match(await (await fetch('http://server')).text(), /answer_seconds_sum 0\.1\d*\n/);
  },
});
