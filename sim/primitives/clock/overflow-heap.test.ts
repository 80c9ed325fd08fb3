import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { OverflowHeap } from './overflow-heap.ts';

it('pops entries in the order of a stable sort', async () => {
  await fc.assert(
    fc.property(fc.array(fc.nat(5), { maxLength: 30, size: 'max' }), (times) => {
      const heap = new OverflowHeap();
      const entries = times.map((time, id) => ({ time, id }));
      for (const entry of entries) heap.push(entry);
      expect([...entries, null].map(() => heap.pop())).toEqual([
        ...entries.toSorted((a, b) => a.time - b.time),
        null,
      ]);
    }),
    { seed: 1, numRuns: 30 },
  );
});
