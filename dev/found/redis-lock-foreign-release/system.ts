import { defineSystem, oneOwner, program, redis } from 'lockstep';

const app = () => program('./app.ts', { restart: '1s' });

export default defineSystem({
  nodes: { redis: redis(), ann: app(), bob: app(), eve: app() },
  faults: ['isolate'],
  properties: [oneOwner()],
});
