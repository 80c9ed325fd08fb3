import { execSync } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { app, pool } from './club-service.mjs';
import { first, second } from './literals.mjs';

await once(app.listen(0, '127.0.0.1'), 'listening');
const post = (path, body, headers) =>
  fetch(`http://127.0.0.1:${app.address().port}${path}`, {
    method: 'POST',
    headers,
    body: JSON.stringify(body),
  });
const outside = String(execSync('cat "$OUTSIDE"'));
const acme = String(execSync('tail -n 1 data/partners.csv | cut -d ";" -f 2')).trim();
const madeUp = `m4deUp${randomUUID()}`;

await pool.query('insert into partners values ($1)', [outside]);
const { token } = await (await post('/users', { password: first })).json();
await post('/users', { password: madeUp });
const headers = { authorization: `Bearer ${token}`, 'x-api-key': outside, 'x-auth-token': acme };
await post('/orders', { name: '16fd2706-8baf-433b-82eb-8c7fada847da', sessionId: second }, headers);
await post('/gifts', { name: 'order.created', password: first });
await post('/prizes', { name: 'cup', password: madeUp });
console.log(first, second, outside, acme, madeUp);
process.exit();
