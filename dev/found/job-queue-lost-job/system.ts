import { SECOND, defineSystem, doneAtLeastOnce, program } from 'lockstep';

export default defineSystem({
  nodes: { app: program('./app.ts') },
  chaos: 5 * SECOND,
  faults: ['kill'],
  properties: [doneAtLeastOnce({ submit: 'enqueue' })],
});
