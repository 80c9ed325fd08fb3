import { SECOND, defineSystem, oneOwner, program } from 'lockstep';

const worker = program('./app.ts', { machine: 'host', restart: '1s' });

export default defineSystem({
  nodes: { ann: worker, bob: worker, eve: worker },
  duration: 60 * SECOND,
  faults: [],
  // Most calls end with their own process, so none is sure to be served.
  defaultProperties: false,
  properties: [oneOwner({ ask: 'work' })],
});
