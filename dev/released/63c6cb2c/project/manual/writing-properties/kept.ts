import { confirmedIsKept, defineSystem, program } from 'lockstep';

export default defineSystem({
  nodes: { app: program('./notes.ts') },
  faults: ['kill'],
  properties: [confirmedIsKept({ write: 'set', read: 'get' })],
});
