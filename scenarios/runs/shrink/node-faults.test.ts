import { expect, it } from 'vitest';
import type { Fault } from '../../../sim/index.ts';
import { nodeFaultsOf } from './node-faults.ts';

it('widens a degraded link to its receiver, and omits what cannot be repeated on one node', () => {
  const link = { from: 'ctrl1', to: 'ctrl2' };
  const faults: Fault[] = [
    { kind: 'lossy', target: link, loss: 0.5, for: 1 },
    { kind: 'cut', link, for: 1 },
    { kind: 'diskWipe', node: 'ctrl1', for: 1 },
    { kind: 'pause', node: 'ctrl1', for: 1 },
  ];
  expect(
    nodeFaultsOf({ name: 'a', summary: 'a', faults: faults.map((fault) => ({ at: 0, fault })) }),
  ).toEqual([
    { kind: 'lossy', target: 'ctrl2', loss: 0.5, for: 1 },
    { kind: 'pause', node: 'ctrl1', for: 1 },
  ]);
});
