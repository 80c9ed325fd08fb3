import { expect, it } from 'vitest';
import { sampleViolation } from '../../reports/testing/sample.ts';
import { always } from '../../sim/index.ts';
import type { ProcessTypes, WorldView } from '../../sim/index.ts';
import { readsOfInvariant } from './property-reads.ts';

const STATE = { term: 2, peers: [{ online: false, delay: 5 }] };
const view: Partial<WorldView<ProcessTypes>> = {
  nodeCount: 2,
  name: (node) => 'ab'.charAt(node),
  state: () => STATE,
};

function pathsOf(holds: Parameters<typeof always<typeof STATE>>[1], property = 'own'): unknown {
  const violation = { ...sampleViolation, property, node: 'b' };
  return readsOfInvariant([always('own', holds)], violation, view as WorldView<ProcessTypes>)?.paths;
}

it("finds the values that an invariant reads of the violating node's state, and no others", () => {
  expect(
    pathsOf((world) => world.state('a')?.term === 2 && world.state('b')?.peers[0]?.online === true),
  ).toEqual([['peers', '0', 'online']]);
});

it('keeps what an invariant has read before it throws', () => {
  const paths = pathsOf((world) => {
    throw new Error(`term ${world.state('b')?.term}`);
  });
  expect(paths).toEqual([['term']]);
});

it('knows no reads of a property that is not an invariant', () => {
  expect(pathsOf(() => false, 'no-crash')).toBeUndefined();
});
