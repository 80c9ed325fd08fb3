import { createServer } from 'node:http';
import { equal } from 'node:assert/strict';
import { SignJWT, jwtVerify } from 'jose';
import { exchange, outcome } from './exchange.mjs';

export { outcome };

const secret = new TextEncoder().encode('a secret of 32 bytes or more, which both know');

await exchange({
  serve() {
    createServer(async ({ headers }, response) => {
      const { payload } = await jwtVerify(headers.authorization, secret);
      response.end(payload.name);
    }).listen(80);
  },
  async runClient() {
    const token = new SignJWT({ name: 'ann' }).setProtectedHeader({ alg: 'HS256' }).setExpirationTime('2s');
    const headers = { authorization: await token.sign(secret) };
    equal(await (await fetch('http://server', { headers })).text(), 'ann');
  },
});
