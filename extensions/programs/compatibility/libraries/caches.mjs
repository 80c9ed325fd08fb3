import { createServer } from 'node:http';
import { deepEqual } from 'node:assert/strict';
import { setTimeout as wait } from 'node:timers/promises';
import Keyv from 'keyv';
import NodeCache from 'node-cache';
import { exchange, outcome } from './exchange.mjs';

export { outcome };

await exchange({
  serve() {
    let made = 0;
    const keyv = new Keyv({ ttl: 2000 });
    const nodeCache = new NodeCache({ stdTTL: 2 });
    const caches = {
      keyv: { get: (key) => keyv.get(key), set: (key, value) => keyv.set(key, value) },
      'node-cache': { get: (key) => nodeCache.get(key), set: (key, value) => nodeCache.set(key, value) },
    };
    createServer(async (request, response) => {
      const cache = caches[request.url.slice(1)];
      const known = await cache.get('price');
      if (known === undefined) await cache.set('price', (made += 1));
      response.end(String(known ?? made));
    }).listen(80);
  },
  async runClient() {
    const get = async (name) => Number(await (await fetch(`http://server/${name}`)).text());
    const both = async () => [await get('keyv'), await get('node-cache')];
    deepEqual(
      [await both(), await both()],
      [
        [1, 2],
        [1, 2],
      ],
    );
    await wait(3000);
    deepEqual(await both(), [3, 4]);
  },
});
