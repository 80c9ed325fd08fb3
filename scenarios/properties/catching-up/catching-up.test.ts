import { describe, expect, it } from 'vitest';
import { progressWithin } from '../bounds.ts';
import type { ClusterContext } from '../cluster.ts';
import { MonitorFixture } from '../testing/monitor-fixture.ts';
import { context, noop, profile } from '../testing/builders.ts';
import { commit, elect, entriesOf, stateOf, write } from '../testing/election.ts';
import { catchingUp } from './catching-up.ts';

const within = progressWithin(context);

/** Node 0 leads, and has committed its first entry and one more with node 1. Node 2 lacks both. */
function lagging(of: ClusterContext = context): MonitorFixture {
  const b = new MonitorFixture(catchingUp(of)).startAll();
  elect(b, 0, [1]);
  const leader = stateOf(b, 0);
  write(b, 1, ...entriesOf(b, 0));
  commit(b, 0, 2);
  expect(leader.role.kind).toBe('leader');
  return b;
}

describe('the property catches-up', () => {
  it('fails if a member makes no progress although it is connected to its leader', () => {
    const b = lagging();
    b.pass(2 * within);
    expect(b.violated).toEqual(['catches-up']);
    expect(b.violations[0]?.detail).toMatchObject({ node: 1, others: [0] });
  });

  it('passes while a member makes any progress, and once it has caught up', () => {
    const b = lagging();
    for (const node of [1, 2]) {
      write(b, node, ...entriesOf(b, 0));
      commit(b, node, 2);
    }
    b.pass(5 * within).end();
    expect(b.violated).toEqual([]);
  });

  it('starts its time limit when member and leader become connected, and ignores a leader that has stepped down', () => {
    for (const happens of ['cut', 'fallen', 'full', 'stopped'] as const) {
      const b = lagging();
      b.pass(within);
      if (happens === 'cut') {
        b.world.setLink(1, 0, { cut: true });
        b.world.setLink(2, 0, { cut: true });
        b.conditions();
      } else if (happens === 'fallen') {
        b.step(0, { ...stateOf(b, 0), role: { kind: 'follower', transfer: null } });
      } else if (happens === 'full') {
        for (const node of [1, 2]) b.fault({ kind: 'diskFull', node: b.world.name(node), for: 1 });
      } else {
        b.stop(1).stop(2);
      }
      b.pass(within - 1);
      expect(b.violated, happens).toEqual([]);
    }
  });

  it('is not checked if the network is too slow for elections', () => {
    const slow = {
      ...context,
      profile: { ...profile, network: { ...profile.network, latency: [1_000, 100_000] } },
    } as const;
    expect(lagging(slow).pass(50 * within).violated).toEqual([]);
  });

  it('does not count as exercised if no member lags', () => {
    const b = new MonitorFixture(catchingUp(context)).startAll();
    write(b, 0, noop(2));
    b.pass(5 * within).end();
    expect(b.exercised.size).toBe(0);
  });
});
