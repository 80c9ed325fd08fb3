import { expect, it } from 'vitest';
import { SECOND } from '../../../sim/index.ts';
import { FakeCluster } from '../../testing/fake-cluster.ts';
import type { Patch } from '../../testing/patch.ts';
import { watchClocks } from './clocks.ts';

/** Each row has the drift of each node at one time. Leases tolerate 500 ppm. */
function watched(rows: readonly (readonly number[])[], run: Patch = {}) {
  const world = new FakeCluster({ 'options.clockDriftPpm': 500, 'options.reads': 'read-index', ...run });
  const watcher = watchClocks(world.facts);
  for (const row of rows) {
    for (const [node, ppm] of row.entries()) world.node(node).ppm = ppm;
    watcher.onConditions?.();
  }
  return watcher;
}

it("reports each member's largest drift beyond the bound", () => {
  expect(
    watched([
      [501, -900, 500, -500, 0, 999],
      [700, 900],
      [600, 0],
    ]).findings(),
  ).toMatchObject([
    {
      text: 'the clock of ctrl1 ran 700 ppm too fast and the clock of ctrl2 ran 900 ppm too slow (`clockDriftBound`: 500 ppm): a lease does not hold then, and two leader endpoints may return 200',
    },
  ]);
});

it('reports nothing if the clocks are right, or if nothing relies on a lease', () => {
  expect({
    rightClocks: watched([[500]]).findings(),
    withoutLease: watched([[900]], { controller: undefined }).findings(),
  }).toEqual({ rightClocks: [], withoutLease: [] });
});

it('reports the longest stop of a clock, but no pause in which it runs', () => {
  const watcher = watched([[0, 600]], { controller: undefined, 'options.reads': 'lease' });
  const suspend = (seconds: number) =>
    ({ kind: 'pause', node: 'ctrl1', for: seconds * SECOND, clock: 'stopped' }) as const;
  for (const seconds of [2, 4, 3]) watcher.onFault?.(suspend(seconds), false);
  watcher.onFault?.(suspend(8), true);
  watcher.onFault?.({ kind: 'pause', node: 'ctrl1', for: 9 * SECOND }, false);
  expect(watcher.findings()[0]?.text).toMatch(
    /ctrl1 stopped for 4 s: a lease does not hold then, and reads may be out of date$/,
  );
});
