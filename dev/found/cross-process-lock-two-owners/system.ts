import { SECOND, defineSystem, oneOwner, program } from 'lockstep';

const worker = program('./app.ts', { machine: 'host', restart: '1s' });

export default defineSystem({
  nodes: { ann: worker, bob: worker },
  duration: 5 * SECOND,
  faults: [],
  properties: [oneOwner({ ask: 'work' })],
});
