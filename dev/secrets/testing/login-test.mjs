import { once } from 'node:events';
import { createRequire } from 'node:module';
import { app, password } from './login-service.mjs';

await once(app.listen(0, '127.0.0.1'), 'listening');
const post = (path, body, headers) =>
  fetch(`http://127.0.0.1:${app.address().port}${path}`, {
    method: 'POST',
    headers,
    body: JSON.stringify(body),
  });
const { token } = await (await post('/login', { password })).json();
const { acme } = createRequire(import.meta.url)('./test data/partners.json');
const headers = {
  'x-api-key': acme,
  authorization: `Bearer ${token}`,
  'idempotency-key': '0rd3r1a2b3c4d5e6f7a8b9',
};
console.log((await post('/orders', {}, headers)).status, headers, password);
process.exit();
