import { SECOND, defineSystem, oneOwner, program } from 'lockstep';

const worker = program('./app.ts', { machine: 'host', restart: '1s' });

export default defineSystem({
  nodes: { ann: worker, bob: worker, eve: worker },
  duration: 60 * SECOND,
  faults: [],
  properties: [oneOwner({ ask: 'work' })],
});
