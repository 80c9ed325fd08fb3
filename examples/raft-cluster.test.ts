import { expect, it } from 'vitest';
import { MINUTE } from '../exports/index.ts';
import system from './raft-cluster.ts';

it("a stated duration holds for every seed of a cluster, even if it equals the system's own", () => {
  const lengths = (stated?: number) =>
    new Set([1, 2, 3, 4].map((seed) => system.generate(seed, stated).span.chaos));
  expect(lengths().size).toBeGreaterThan(1);
  expect(lengths(MINUTE)).toEqual(new Set([MINUTE]));
});
