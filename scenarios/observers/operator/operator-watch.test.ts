import { expect, it } from 'vitest';
import { FakeWorld } from '../../properties/testing/fake-world.ts';
import { CALM_RUN } from '../../testing/fake-cluster.ts';
import { operatorWatch } from './operator-watch.ts';

it('shows the first 6 warnings and the last 12 status changes, counts all, and omits empty lists', () => {
  const watching = operatorWatch(CALM_RUN);
  const world = new FakeWorld(5);
  const monitor = watching.watch(world, { wakeAt: () => undefined });
  monitor.onFault?.({ kind: 'crash', node: 'ctrl1' }, false);
  for (world.now = 1; world.now <= 20; world.now += 1)
    for (const node of [0, 1])
      for (const note of [
        { kind: 'leaderless', level: 'warning', timeSinceLeader: 1 },
        { kind: 'audit', audit: { number: world.now, node: 2, cause: 'sync' } },
        { kind: 'cluster-event', event: { eventType: 'members.changed' } },
      ])
        monitor.onNote?.(node, note as never);
  expect(watching.result({ properties: [] } as never)).toMatchObject({
    moments: [{ title: 'in the end' }],
    warnings: { total: 40, shown: [1, 1, 2, 2, 3, 3].map((at) => ({ at })) },
    audit: { total: 20, shown: Array.from({ length: 12 }, (_, index) => ({ number: 9 + index })) },
    causes: { sync: 20 },
    events: { 'members.changed': 40 },
  });
});
