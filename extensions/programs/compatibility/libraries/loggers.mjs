import { createServer } from 'node:http';
import { readFileSync } from 'node:fs';
import { equal, match } from 'node:assert/strict';
import { setTimeout as wait } from 'node:timers/promises';
import debug from 'debug';
import pino from 'pino';
import { exchange, outcome } from './exchange.mjs';

export { outcome };

/** Over pino-pretty, as a transport. */
await exchange({
  serve() {
    debug.enable('shop:*');
    const transport = { target: 'pino-pretty', options: { destination: '/pino.log', colorize: false } };
    const loggers = {
      debug: { info: debug('shop:orders') },
      pino: pino({ transport }),
    };
    createServer((request, response) => {
      const [, name, what] = request.url.split('/');
      if (what === 'log') loggers[name].info('sold a lamp');
      response.end(what === 'log' ? '' : readFileSync(`/${name}.log`));
    }).listen(80);
  },
  async runClient() {
    const get = async (path) => (await fetch(`http://server/${path}`)).text();
    for (const name of ['debug', 'pino']) equal(await get(`${name}/log`), '');
    await wait(1000);
    match(await get('pino/read'), /^\[12:00:0\d\.\d+\] INFO \(100\): sold a lamp\n$/);
  },
});
