import { createServer } from 'node:http';
import { deepEqual } from 'node:assert/strict';
import _ from 'lodash';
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
    const callServer = _.throttle(async (path) => (await fetch(`http://server${path}`)).json(), 100);
    const write = _.template('/<%= id %>');
    deepEqual(_.pick(await callServer(write({ id: 7 })), ['url']), { url: '/7' });
  },
});
