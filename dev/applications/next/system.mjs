import { postgres, program } from 'lockstep';
import { applicationSystem } from '../application-system.mjs';

export default applicationSystem({
  db: postgres({ schema: './schema.sql' }),
  app: program('npm start', {
    env: { DATABASE_URL: 'postgres://app@db/app', NEXT_TELEMETRY_DISABLED: '1' },
    state: () => ({}),
  }),
  client: program('./client.mjs', { env: { BASE_URL: 'http://app:8080' } }),
});
