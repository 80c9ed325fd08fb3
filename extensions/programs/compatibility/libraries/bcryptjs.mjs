import { createServer } from 'node:http';
import { equal } from 'node:assert/strict';
import bcrypt from 'bcryptjs';
import { exchange, outcome } from './exchange.mjs';

export { outcome };

await exchange({
  async serve() {
    const hash = await bcrypt.hash('secret', 4);
    createServer(async ({ headers }, response) => {
      response.end(String(await bcrypt.compare(headers.authorization, hash)));
    }).listen(80);
  },
  async runClient() {
    const callServer = async (authorization) =>
      (await fetch('http://server', { headers: { authorization } })).text();
    equal(await callServer('secret'), 'true');
    equal(await callServer('other'), 'false');
  },
});
