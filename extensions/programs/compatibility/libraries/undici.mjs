import { createServer } from 'node:http';
import { deepEqual } from 'node:assert/strict';
import { MockAgent, Pool, fetch, request, setGlobalDispatcher } from 'undici';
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
    const { body } = await request('http://server/a', { method: 'POST', body: 'hello' });
    deepEqual(await body.json(), { method: 'POST', url: '/a', body: 'hello' });
    deepEqual(await (await fetch('http://server/b')).json(), { method: 'GET', url: '/b', body: '' });
    const pool = new Pool('http://server');
    const answers = ['/1', '/2'].map((path) => pool.request({ method: 'GET', path }));
    deepEqual(
      (await Promise.all(answers)).map(({ statusCode }) => statusCode),
      [200, 200],
    );
    await pool.close();
    // The global `fetch` uses a dispatcher of the package, whether it gets one or the program has set one.
    const mocked = new MockAgent();
    mocked.get('http://elsewhere').intercept({ path: '/' }).reply(200, 'mocked').times(2);
    deepEqual(await (await globalThis.fetch('http://elsewhere/', { dispatcher: mocked })).text(), 'mocked');
    const posted = await globalThis.fetch('http://server/c', { method: 'POST', body: 'hello' });
    deepEqual(await posted.json(), { method: 'POST', url: '/c', body: 'hello' });
    setGlobalDispatcher(mocked);
    deepEqual(await (await globalThis.fetch('http://elsewhere/')).text(), 'mocked');
  },
});
