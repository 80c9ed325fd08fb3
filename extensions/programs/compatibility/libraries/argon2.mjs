import { createServer } from 'node:http';
import { equal } from 'node:assert/strict';
import argon2 from 'argon2';
import { exchange, outcome } from './exchange.mjs';

export { outcome };

await exchange({
  async serve() {
    const hash = await argon2.hash('secret');
    createServer(async ({ headers }, response) => {
      response.end(String(await argon2.verify(hash, headers.authorization)));
    }).listen(80);
  },
  async runClient() {
    const headers = { authorization: 'secret' };
    equal(await (await fetch('http://server', { headers })).text(), 'true');
  },
});
