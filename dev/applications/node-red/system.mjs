import { program } from 'lockstep';
import { applicationSystem } from '../application-system.mjs';

export default applicationSystem({
  app: program('npm start', { state: () => ({}) }),
  client: program('./client.mjs', { env: { BASE_URL: 'http://app:8080' } }),
});
