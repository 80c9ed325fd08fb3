import { createServer } from 'node:http';
import { deepEqual, equal } from 'node:assert/strict';
import { setTimeout as wait } from 'node:timers/promises';
import async from 'async';
import Bottleneck from 'bottleneck';
import EventEmitter3 from 'eventemitter3';
import fastq from 'fastq';
import pLimit from 'p-limit';
import { exchange, outcome } from './exchange.mjs';

export { outcome };

await exchange({
  serve() {
    let [open, most] = [0, 0];
    createServer(async (request, response) => {
      if (request.url === '/most') {
        response.end(String(most));
        most = 0;
        return;
      }
      open += 1;
      most = Math.max(most, open);
      await wait(500);
      open -= 1;
      response.end(request.url);
    }).listen(80);
  },
  async runClient() {
    const get = async (path) => (await fetch(`http://server${path}`)).text();
    const paths = ['/1', '/2', '/3', '/4', '/5', '/6'];
    const limit = pLimit(2);
    const queue = fastq.promise(get, 3);
    const slowly = new Bottleneck({ maxConcurrent: 1, minTime: 100 });
    const ways = [
      [2, () => Promise.all(paths.map((path) => limit(get, path)))],
      [3, () => Promise.all(paths.map((path) => queue.push(path)))],
      [1, () => Promise.all(paths.map((path) => slowly.schedule(get, path)))],
      [4, () => async.mapLimit(paths, 4, get)],
    ];
    const events = new EventEmitter3();
    const told = [];
    events.on('most', (most) => told.push(most));
    for (const [, way] of ways) {
      deepEqual(await way(), paths);
      events.emit('most', Number(await get('/most')));
    }
    deepEqual(
      told,
      ways.map(([most]) => most),
    );
    equal(queue.idle(), true);
  },
});
