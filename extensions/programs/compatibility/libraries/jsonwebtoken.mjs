import { createServer } from 'node:http';
import { deepEqual } from 'node:assert/strict';
import jwt from 'jsonwebtoken';
import { exchange, outcome } from './exchange.mjs';

export { outcome };

const SECRET = 'a secret that both nodes know';

await exchange({
  serve() {
    createServer(({ headers }, response) => {
      jwt.verify(headers.authorization, SECRET, (error, claims) => response.end(error?.name ?? claims.name));
    }).listen(80);
  },
  async runClient() {
    const authorization = jwt.sign({ name: 'ann' }, SECRET, { expiresIn: '2s' });
    const callServer = async () => (await fetch('http://server', { headers: { authorization } })).text();
    const fresh = await callServer();
    await new Promise((resolve) => setTimeout(resolve, 3000));
    deepEqual([fresh, await callServer()], ['ann', 'TokenExpiredError']);
  },
});
