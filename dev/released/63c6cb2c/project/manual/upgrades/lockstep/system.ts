import { always, defineSystem, httpClient, migration, postgres, program } from 'lockstep';

const env = { DATABASE_URL: 'postgres://crm@db/crm' };
const server = () => program('../src/server.js', { env, tolerate: [/connect/i] });

export default defineSystem({
  nodes: {
    db: postgres({ schema: '../migrations' }),
    migrate: migration('../migrations', { env }),
    a: server(),
    b: server(),
    ann: httpClient(),
  },
  deployment: ['migrate', ['a', 'b']], // first the migration, then the servers in any order
  requests: {
    ann: ['a', 'b'].flatMap((name) => [
      { url: `http://${name}:8080/customers`, json: { name: 'ann' } },
      { url: `http://${name}:8080/customers/{id}` },
    ]),
  },
  faults: ['upgrade', 'downgrade'], // nothing else goes wrong, for a start
  properties: [
    always('no request fails in a server', ({ responses }) => {
      const failed = responses.find(({ response }) => response.status === 500)?.response;
      return failed === undefined || { seen: `${failed.method} ${failed.url} has status 500` };
    }),
  ],
});
