import { SECOND, defineSystem, doneAtLeastOnce, program } from 'lockstep';

export default defineSystem({
  nodes: { app: program('./app.ts') },
  duration: 5 * SECOND,
  faults: ['kill'],
  properties: [doneAtLeastOnce({ submit: 'enqueue' })],
});
