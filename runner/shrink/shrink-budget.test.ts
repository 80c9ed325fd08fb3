import { expect, it } from 'vitest';
import { shrinkBudget, workShare } from './shrink-budget.ts';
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
  ['not-reproduced', 'nothing-left', 'does not fail in the same way'],
  ['not-writable', 'nothing-left', 'cannot be written'],
  ['not-started', 'interrupted', 'interrupted before its first run'],
  ['not-writable', 'out-of-time', 'time limit before the run fitted'],
  ['not-started', 'out-of-work', 'work limit before its first run'],
] as const)('explains a run that is %s when shrinking ends with %s', (obstacle, ending, reason) => {
  expect(whyNotShrunk({ obstacle, ending })).toContain(reason);
});
