import { createServer } from 'node:http';
import { deepEqual } from 'node:assert/strict';
import { concatMap, from, interval, lastValueFrom, take, toArray } from 'rxjs';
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
    const answers = interval(50).pipe(
      take(3),
      concatMap((count) => from(fetch(`http://server/${count}`).then((answer) => answer.json()))),
      toArray(),
    );
    deepEqual(
      (await lastValueFrom(answers)).map(({ url }) => url),
      ['/0', '/1', '/2'],
    );
  },
});
