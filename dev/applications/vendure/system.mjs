import { postgres, program } from 'lockstep';
import { applicationSystem } from '../application-system.mjs';

export default applicationSystem({
  db: postgres(),
  app: program('npm start', {
    env: { DATABASE_URL: 'postgres://app@db/app', VENDURE_DISABLE_TELEMETRY: 'true' },
    state: () => ({}),
  }),
  client: program('./client.mjs', { env: { BASE_URL: 'http://app:8080' } }),
});
