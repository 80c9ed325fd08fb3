import { expect, it } from 'vitest';
import { SeenStates } from './seen-states.ts';
import { StateExpander } from './state-expander.ts';
import { SmallSpace, subjectOf } from './testing/small-space.ts';
import type { NodeParts } from './testing/small-space.ts';

/** Expands two counters that each have a message waiting. `damage` flips bits in the words of the stored states. */
function movesByDepth(reduces: boolean, parts = {}, damage = [0, 0, 0, 0]) {
  const counter: NodeParts = {
    start(self, _disk, _incarnation, _now, out) {
      out.send(self, '');
      return 0;
    },
    step: (n: number) => n + 1,
  };
  const seen = new SeenStates({ log: new Int32Array(64), table: new Int32Array(2 + 2 * 4096) });
  seen.clear();
  seen.add(0, 0, 0, 0);
  const expander = new StateExpander(new SmallSpace(subjectOf([counter, counter], parts)), seen, reduces);
  const first = expander.expand({ depth: 0, from: 0, to: 1 });
  for (const at of [0, 4])
    seen.add(...(damage.map((bits, word) => bits ^ (first.found[at + word] ?? 0)) as [0, 0, 0, 0]));
  const second = expander.expand({ depth: 1, from: 1, to: 3 });
  expect(second.found).toHaveLength(4);
  return [first.moves, second.moves];
}

it('tries commuting deliveries in one order, unless an invariant has a memory', () => {
  const invariants = [{ id: '', holds: () => true, remember: () => 0 }];
  expect({
    reduced: movesByDepth(true),
    unreduced: movesByDepth(false),
    withMemory: movesByDepth(true, { invariants }),
  }).toEqual({ reduced: [2, 1], unreduced: [2, 2], withMemory: [2, 2] });
});

it.each([[[1, 0, 0, 0]], [[0, 0, 0, 4096]]])(
  'blames an impure process if a stored state cannot be rebuilt (%#)',
  (damage) => {
    expect(() => movesByDepth(true, {}, damage)).toThrow(
      expect.objectContaining({ isImpure: true }) as Error,
    );
  },
);
