import { expect, it } from 'vitest';
import { patched } from '../../testing/patch.ts';
import type { Patch } from '../../testing/patch.ts';
import { context } from '../testing/builders.ts';
import { Bench, LEADING } from '../testing/checker-cases.ts';
import { SaveBacklog } from './save-backlog.ts';

// A message may travel for 5 ms and wait for 23 ms, and a late one matters for 300 ms.
it.each<[boolean, Patch]>([
  [true, {}],
  [true, { from: 2, to: 1 }],
  [false, { to: 0 }],
  [false, { sentAt: 2 }],
  [false, { wait: 300_001 }],
  [false, { 'before.configuration.members': [] }],
  [true, { 'before.configuration.members': [], steadyFrom: 28_002 }],
  [true, { 'before.configuration.members': [], 'after.role.kind': 'follower' }],
  [true, { 'before.configuration.members': [], 'after.configuration.members.2.suffrage': 'learner' }],
])('finds a backlog (%s) with %j', (expected, variation) => {
  const s = patched(
    { from: 1, to: 2, sentAt: 1, wait: 300_000, steadyFrom: 0, before: LEADING, after: LEADING },
    variation,
  );
  const { world, report } = new Bench();
  const backlog = new SaveBacklog(context, world, report);
  world.now = 28_002;
  backlog.onConfiguration(s.before, s.after);
  backlog.onDeliver(s.from, s.to, undefined, s.sentAt);
  world.now += s.wait;
  expect(backlog.isBacklogged(1, 2, s.steadyFrom)).toBe(expected);
});
