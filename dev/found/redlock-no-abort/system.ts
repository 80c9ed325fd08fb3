import { SECOND, defineSystem, oneOwner, program, redis } from 'lockstep';

export default defineSystem({
  nodes: { redis: redis(), ann: program('./app.ts'), bob: program('./app.ts') },
  faults: ['isolate', 'partition'],
  duration: 20 * SECOND,
  properties: [oneOwner({ ask: 'work' })],
});
