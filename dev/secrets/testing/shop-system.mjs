import { always, defineSystem, httpClient, httpService, program } from 'lockstep';

const token = process.env.SHOP_TOKEN;
const headers = {
  'x-api-key': token,
  authorization: `Basic ${Buffer.from(`ann:${token}`).toString('base64')}`,
};

console.log(`The system is loaded with ${token}.`);

export default defineSystem({
  nodes: {
    mail: httpService({ routes: { 'POST /messages': () => ({ status: 201 }) } }),
    shop: program('./shop.mjs', {
      envFile: ['.env', 'settings.conf'],
      env: { STOCK: process.env.STOCK ?? '1' },
    }),
    ann: httpClient(),
  },
  requests: { ann: [{ url: `http://shop:8080/orders?token=${token}`, json: { token }, headers }] },
  faults: 'none',
  duration: '2s',
  properties: [
    always('the stock is not negative', ({ responses }) => {
      const seen = responses
        .map(({ response }) => JSON.stringify(response.body))
        .find((body) => /stock\W+-/.test(body));
      return seen === undefined || { seen };
    }),
  ],
});
