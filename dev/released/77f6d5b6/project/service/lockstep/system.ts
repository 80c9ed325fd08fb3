import { defineSystem, httpClient, postgres, program } from 'lockstep';

const envFile = '.env.example';
// The name of a node is its host name. Recorded tests get these variables too.
const env = {
  DATABASE_URL: 'postgres://shop@db:5432/shop',
};

export default defineSystem({
  nodes: {
    db: postgres({ schema: '../schema.sql' }),
    // Remove `restart` if a crash should fail the run, also while a database is down.
    service: program('npm start', { envFile, env, restart: '1s' }),
    client: httpClient(),
  },
  requests: { client: [{ url: 'http://service:18473/' }] },
});
