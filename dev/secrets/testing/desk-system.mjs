import { execFileSync } from 'node:child_process';
import { always, defineSystem, httpClient, httpService, program } from 'lockstep';
import { first, second } from './literals.mjs';

const headers = { 'x-api-key': execFileSync('cat', [process.env.OUTSIDE], { encoding: 'utf8' }) };
const json = {
  password: first,
  sessionId: second,
  topic: 'order.created',
  id: '16fd2706-8baf-433b-82eb-8c7fada847da',
};

export default defineSystem({
  nodes: {
    mail: httpService({ routes: { 'POST /messages': () => ({ status: 201 }) } }),
    desk: program('./desk.mjs'),
    ann: httpClient(),
  },
  requests: { ann: [{ url: 'http://desk:8080/orders', json, headers }] },
  faults: 'none',
  duration: '2s',
  properties: [
    always('the desk is discreet', ({ responses }) => {
      const seen = responses.map(({ response }) => String(response.body)).find((body) => /^saw/.test(body));
      return seen === undefined || { seen };
    }),
  ],
});
