import { once } from 'node:events';
import { app, pool, tokenOf } from './service.mjs';

process.loadEnvFile();
const { API_KEY, SHOP_TOKEN } = process.env;
await once(app.listen(0, '127.0.0.1'), 'listening');
const headers = { 'x-api-key': API_KEY, 'x-buyer': SHOP_TOKEN, authorization: `Bearer ${tokenOf('ann')}` };
for (let order = 0; order < 2; order += 1) {
  const { status } = await fetch(`http://127.0.0.1:${app.address().port}/${API_KEY}/orders`, {
    method: 'POST',
    headers,
  });
  console.log(status, headers);
}
app.close().closeAllConnections();
await pool.end();
if (process.argv.includes('--fail')) throw new Error(`the test has failed with ${API_KEY} and ${SHOP_TOKEN}`);
