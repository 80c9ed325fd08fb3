// A shop that is careless with its secrets: it logs, stores, sends and returns them.
import { appendFileSync, readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { gzipSync } from 'node:zlib';

const { API_KEY, MAIL_PASSWORD, SEARCH_URL } = process.env;
const signingKey = readFileSync('signing.pem');
let stock = Number(process.env.STOCK);

console.log('settings', { API_KEY, MAIL_PASSWORD, SEARCH_URL, keyBytes: signingKey.length });

createServer(async (request, response) => {
  const token = request.headers['x-api-key'];
  appendFileSync('audit.log', `${token} ${request.url}\n`);
  console.error(`an order with a long line before its token, which a report will have to cut: ${token}`);
  await fetch(`http://mail/messages?key=${encodeURIComponent(MAIL_PASSWORD)}`, {
    method: 'POST',
    headers: { authorization: `Basic ${Buffer.from(`shop:${MAIL_PASSWORD}`).toString('base64')}` },
    body: JSON.stringify({ key: API_KEY, password: MAIL_PASSWORD, search: SEARCH_URL, token }),
  }).catch(() => {});
  await fetch('http://mail/messages', {
    method: 'POST',
    headers: { 'content-encoding': 'gzip' },
    body: gzipSync(API_KEY.repeat(3)),
  }).catch(() => {});
  stock -= 1;
  response.end(JSON.stringify({ stock, token, key: API_KEY, password: MAIL_PASSWORD, search: SEARCH_URL }));
}).listen(8080);
