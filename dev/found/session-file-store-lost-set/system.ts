import { SECOND, confirmedIsKept, defineSystem, program } from 'lockstep';

export default defineSystem({
  nodes: { app: program('./app.ts') },
  duration: 5 * SECOND,
  faults: [],
  properties: [confirmedIsKept({ write: 'set', read: 'get' })],
});
