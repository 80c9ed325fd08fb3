import { always, defineSystem, program } from 'lockstep';

const counter = program('./counter.ts', { machine: 'host', files: { count: '0' } });

export default defineSystem({
  nodes: { ann: counter, bob: counter },
  requests: { ann: [{ call: 'next' }], bob: [{ call: 'next' }] },
  faults: [],
  properties: [
    always('no number is given twice', ({ responses }) => {
      const numbers = responses.map(({ response }) => response.result);
      return new Set(numbers).size === numbers.length;
    }),
  ],
});
