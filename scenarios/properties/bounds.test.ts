import { expect, it } from 'vitest';
import { patched } from '../testing/patch.ts';
import {
  entryWithin,
  everywhereWithin,
  isLivenessChecked,
  leaderReturnsWithin,
  leadersAreSteady,
  leaseAllowsForLoss,
  leaseSlack,
  livenessExemptions,
  progressWithin,
} from './bounds.ts';
import { context } from './testing/builders.ts';

// Timeouts take 200 ms, heartbeats are 50 ms apart, a message takes up to 5 ms, and a save up to 1 ms.
it('derives the deadlines from the settings', () => {
  const delayed = patched(context, { 'options.applyDelay': 3_000 });
  expect(
    [leaderReturnsWithin, progressWithin, entryWithin, everywhereWithin, leaseSlack].map(
      (bound) => bound(delayed) / 1000,
    ),
  ).toEqual([4_100, 1_952, 65, 123, 69]);
  expect(leaderReturnsWithin(patched(context, { 'options.voteGuard': 'known-leader' }))).toBe(4_500_000);
});

it('names each timeout that is too short for liveness, with its minimum', () => {
  const hasty = patched(context, { 'options.electionTimeout': 50_000, 'options.leaderLeaseTimeout': 60_000 });
  expect(livenessExemptions(hasty)).toEqual([
    'electionTimeout 50 ms (it needs 52 ms)',
    'leaderLeaseTimeout 60 ms (it needs 64 ms)',
  ]);
});

const patient = patched(context, { 'options.electionTimeout': 1e7, 'options.leaderLeaseTimeout': 1e7 });

it.each([
  ['options.electionTimeout', 52_000, 51_999, isLivenessChecked, context],
  ['options.leaderLeaseTimeout', 64_000, 63_999, isLivenessChecked, context],
  ['profile.network.loss', 0.05, 0.051, isLivenessChecked, context],
  ['profile.network.bandwidth', undefined, 1e9, isLivenessChecked, context],
  ['profile.disk.latency.1', 100_000, 100_001, isLivenessChecked, patient],
  [
    'options.leaderLeaseTimeout',
    114_000,
    113_999,
    leaseAllowsForLoss,
    patched(context, { 'profile.network.loss': 0.1 }),
  ],
  [
    'profile.network.loss',
    0.05,
    0.051,
    leaseAllowsForLoss,
    patched(context, { 'options.leaderLeaseTimeout': 1 }),
  ],
  ['profile.network.loss', 0, 0.001, leadersAreSteady, context],
  ['profile.network.bandwidth', undefined, 1e9, leadersAreSteady, context],
  ['profile.disk.latency.1', 10_000, 10_001, leadersAreSteady, context],
  ['options.heartbeatInterval', 83_000, 83_001, leadersAreSteady, patient],
])(
  'expects progress with %s at %s, but not at %s (case %#)',
  (path, within, beyond, isExpected, settings) => {
    expect([within, beyond].map((value) => isExpected(patched(settings, { [path]: value })))).toEqual([
      true,
      false,
    ]);
  },
);
