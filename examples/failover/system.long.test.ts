import { runSystem } from 'lockstep';
import { expect, it } from 'vitest';
import { replicatedShop } from './system.ts';

it.each([
  [false, 'no-confirmed-order-is-lost'],
  [true, undefined],
])(
  'loses a confirmed order in a failover, unless replication is synchronous: %s',
  async (synchronous, expected) => {
    const system = replicatedShop({ synchronous });
    let violated: string | undefined;
    for (let seed = 1; seed <= 10 && violated === undefined; seed += 1)
      violated = (await runSystem(system, seed)).violation?.property;
    expect(violated).toBe(expected);
  },
);
