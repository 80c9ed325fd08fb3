import { answersInTheEnd, defineSystem, program } from 'lockstep';

export default defineSystem({
  nodes: { app: program('./app.ts') },
  faults: ['pause'],
  properties: [answersInTheEnd({ ask: 'work' })],
});
