import { once } from 'node:events';
import { app, password } from './login-service.mjs';

await once(app.listen(0, '127.0.0.1'), 'listening');
const post = (path, body, headers) =>
  fetch(`http://127.0.0.1:${app.address().port}${path}`, {
    method: 'POST',
    headers,
    body: JSON.stringify(body),
  });
const { token } = await (await post('/login', { password })).json();
const headers = { authorization: `Bearer ${token}`, 'idempotency-key': '0rd3r1a2b3c4d5e6f7a8b9' };
console.log((await post('/orders', {}, headers)).status, headers, password);
process.exit();
