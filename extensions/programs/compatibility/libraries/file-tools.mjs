import { createWriteStream } from 'node:fs';
import { createServer } from 'node:http';
import { deepEqual } from 'node:assert/strict';
import { setTimeout as wait } from 'node:timers/promises';
import { finished } from 'node:stream/promises';
import { ZipArchive } from 'archiver';
import chokidar from 'chokidar';
import fs from 'fs-extra';
import { glob } from 'glob';
import * as tar from 'tar';
import { exchange, outcome } from './exchange.mjs';

export { outcome };

await exchange({
  async serve() {
    await fs.outputJson('/orders/new/1.json', { item: 'lamp' });
    await fs.copy('/orders/new', '/orders/old');
    const seen = [];
    chokidar.watch('/orders/new', { ignoreInitial: true }).on('add', (path) => seen.push(path));
    createServer(async (request, response) => {
      if (request.url === '/seen') {
        response.end(JSON.stringify(seen));
        return;
      }
      await fs.move('/orders/old/1.json', '/orders/new/2.json');
      const found = await glob('/orders/**/*.json');
      await tar.create({ file: '/orders.tar', cwd: '/' }, ['orders']);
      const names = [];
      await tar.list({ file: '/orders.tar', onReadEntry: ({ path }) => names.push(path) });
      const zip = new ZipArchive();
      const output = createWriteStream('/orders.zip');
      zip.directory('/orders', false).pipe(output);
      await Promise.all([zip.finalize(), finished(output)]);
      const { size } = await fs.stat('/orders.zip');
      response.end(JSON.stringify({ found: found.sort(), names: names.sort(), isFull: size > 200 }));
    }).listen(80);
  },
  async runClient() {
    const get = async (path) => (await fetch(`http://server${path}`)).json();
    deepEqual(await get('/'), {
      found: ['/orders/new/1.json', '/orders/new/2.json'],
      names: ['orders/', 'orders/new/', 'orders/new/1.json', 'orders/new/2.json', 'orders/old/'],
      isFull: true,
    });
    await wait(1000);
    deepEqual(await get('/seen'), ['/orders/new/2.json']);
  },
});
