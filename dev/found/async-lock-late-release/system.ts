import { defineSystem, oneOwner, program } from 'lockstep';

export default defineSystem({
  nodes: { app: program('./app.ts') },
  faults: [],
  properties: [oneOwner({ ask: 'work' })],
});
