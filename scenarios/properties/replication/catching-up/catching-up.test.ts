import { describe, expect, it } from 'vitest';
import { SLOW_SAVE, progressWithin } from '../../bounds.ts';
import type { ClusterContext } from '../../cluster.ts';
import { MonitorFixture } from '../../testing/monitor-fixture.ts';
import { follower, context, noop, profile } from '../../testing/builders.ts';
import { commit, elect, entriesOf, stateOf, write } from '../../testing/election.ts';
import { catchingUp } from './catching-up.ts';
import { patched } from '../../../testing/patch.ts';
import { LEADING, SILENT, imageOf, testCases } from '../../testing/checker-cases.ts';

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
        for (const node of [1, 2]) b.world.node(node).savingSince = b.world.now;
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

testCases(
  'compares two samples of a member that lags',
  { 'ctrl1.state.commit': 3, 'ctrl3.state.commit': 3, later: {}, saver: 2, savesFor: SLOW_SAVE + 1 },
  (s, bench) => {
    const monitor = bench.monitor(catchingUp(s.context));
    bench.runUntil(within);
    Object.assign(bench.world.nodes, patched(bench.world.nodes, s.later));
    bench.connectivity.onConditions();
    monitor.onSaving?.(s.saver, LEADING.durable);
    bench.runUntil(within + s.savesFor);
    monitor.onDurable?.(s.saver, LEADING.durable, LEADING.durable);
    bench.runUntil(2 * within);
  },
  [
    [`no progress for ${within} µs`, {}, { saver: 0, savesFor: SLOW_SAVE }],
    [
      SILENT,
      { saver: 0 },
      { saver: 1 },
      { 'ctrl2.paused': true, later: { '1.paused': false } },
      { 'ctrl2.state': { cluster: 0, raft: follower(1, imageOf(1)) } },
      ...[
        { '1.state.commit': 2 },
        { '1.ppm': 501 },
        { '0.savingSince': within },
        { '1.savingSince': within },
        { '0.state.role.kind': 'follower' },
        { '0.state.durable.term': 3 },
        { '1.state.durable.removed': true },
        { '0.state.configuration.members.1.incarnation': 9, '1.state.durable.incarnation': 9 },
      ].map((later) => ({ later })),
    ],
  ],
);
