import { expect, it } from 'vitest';
import { shrinkBudget, watchForStall, workShare } from './shrink-budget.ts';
import { whyNotShrunk } from './shrink-result.ts';

it.each([
  [{ kind: 'processes' }, null, Infinity, 0.03],
  [{ kind: 'programs', hasDatabase: false }, null, 300_000, 0.14],
  [{ kind: 'programs', hasDatabase: true }, null, 60_000, 0],
  [{ kind: 'processes' }, 5, 5, 0],
])('limits %j with --shrink-for %s to %d ms, and counts its work as %d', (system, shrinkMs, ms, share) => {
  const budget = shrinkBudget({ system } as never, shrinkMs);
  expect(budget.ms).toEqual(ms);
  expect(workShare(budget, { runs: 100, events: 180_000 })).toEqual(share);
});

it.each([
  ['nothing is removed', { faults: 5, requests: 9 }, { faults: 5, requests: 9 }, true],
  ['only requests are added', { faults: 1, requests: 9 }, { faults: 1, requests: 10 }, true],
  ['a fault is removed', { faults: 5, requests: 9 }, { faults: 4, requests: 20 }, false],
  ['a request is removed', { faults: 0, requests: 9 }, { faults: 0, requests: 8 }, false],
  ['many faults are left', { faults: 6, requests: 9 }, { faults: 6, requests: 9 }, false],
])(
  'decides after a million events in which %s whether a search has stalled',
  (_, before, after, expected) => {
    const isStalled = watchForStall(shrinkBudget({ system: { kind: 'built-in' } }, null));
    isStalled(before, { runs: 1, events: 500_000 });
    expect(isStalled(after, { runs: 1, events: 1_500_000 })).toBe(expected);
  },
);

it.each([
  ['not-reproduced', 'nothing-left', 'does not fail in the same way'],
  ['not-writable', 'nothing-left', 'cannot be written'],
  ['not-started', 'interrupted', 'interrupted before its first run'],
  ['not-writable', 'out-of-time', 'time limit before the run fitted'],
  ['not-started', 'out-of-work', 'work limit before its first run'],
] as const)('explains a run that is %s when shrinking ends with %s', (obstacle, ending, reason) => {
  expect(whyNotShrunk({ obstacle, ending })).toContain(reason);
});
