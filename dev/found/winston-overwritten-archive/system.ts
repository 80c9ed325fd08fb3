import { SECOND, confirmedIsKept, defineSystem, program } from 'lockstep';

export default defineSystem({
  nodes: { app: program('./app.ts') },
  duration: 20 * SECOND,
  faults: ['kill'],
  properties: [confirmedIsKept({ write: 'log', read: { call: 'read' } })],
});
