import { fork } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { deepEqual, equal } from 'node:assert/strict';
import { setTimeout as wait } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import pino from 'pino';
import { exchange, outcome } from './exchange.mjs';

export { outcome };

/** Over `pino/file`, as a transport. */
function serve() {
  const log = pino({
    transport: {
      targets: [{ target: 'pino/file', options: { destination: '/var/log/shop.log', mkdir: true } }],
    },
  });
  const prices = fork(fileURLToPath(new URL('parts/prices.mjs', import.meta.url)));
  const pending = new Map();
  prices.on('message', ({ id, price }) => {
    log.info({ id, price }, 'priced');
    pending.get(id).end(String(price));
    pending.delete(id);
  });
  let last = 0;
  createServer((request, response) => {
    if (request.url === '/log') {
      response.end(readFileSync('/var/log/shop.log'));
      return;
    }
    last += 1;
    pending.set(last, response);
    prices.send({ id: last, count: Number(request.url.slice(1)) });
  }).listen(80);
}

await exchange({
  serve,
  async runClient() {
    const answers = await Promise.all(['/1', '/2', '/3'].map((path) => fetch(`http://server${path}`)));
    deepEqual(await Promise.all(answers.map((answer) => answer.text())), ['20', '40', '60']);
    await wait(1000); // The log is written by then.
    const lines = (await (await fetch('http://server/log')).text()).trim().split('\n');
    const logged = lines.map((line) => JSON.parse(line));
    deepEqual(logged.map(({ price }) => price).sort(), [20, 40, 60]);
    equal(logged[0].msg, 'priced');
  },
});
