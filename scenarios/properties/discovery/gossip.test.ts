import { SECOND } from '../../../sim/index.ts';
import { follower } from '../testing/builders.ts';
import { SILENT, imageOf, partial, testCases } from '../testing/checker-cases.ts';
import { gossip } from './gossip.ts';

const controller = (node: number, knows: number) => ({
  raft: follower(node, imageOf(node)),
  cluster: 1,
  fixed: { settings: { address: `a${node}` } },
  membership: {
    gossip: { entries: [{ update: { node: knows, standing: 'alive', address: `a${knows}`, cluster: 1 } }] },
  },
});
const UPDATE = 'ctrl1.state.membership.gossip.entries.0.update';
const dead = { [`${UPDATE}.standing`]: 'dead' };

// Four nodes have 70 probe intervals after the last change, which is at 5 µs.
testCases(
  'expects the members of a cluster to know each other',
  {
    'ctrl1.state': controller(0, 1),
    'ctrl2.state': controller(1, 0),
    'ctrl4.up': false,
    probeTimeout: 10_000,
  },
  (s, bench) => {
    const monitor = bench.monitor(
      gossip({
        ...s.context,
        controller: partial({ gossip: { probeTimeout: s.probeTimeout, probeInterval: 10 } }),
      }),
    );
    for (const now of [0, 5, 5]) {
      bench.world.now = now;
      monitor.onConditions?.();
    }
    bench.runUntil(SECOND);
  },
  [
    ['at 705: gossip-spreads', dead, { [`${UPDATE}.address`]: 'b' }],
    ['seen alive at a1, in cluster 2', { [`${UPDATE}.cluster`]: 2 }],
    ['seen nothing', { [`${UPDATE}.node`]: 2 }],
    [
      SILENT,
      {},
      { [`${UPDATE}.standing`]: 'suspect' },
      { 'ctrl2.state.cluster': 2 },
      { 'ctrl1.state.cluster': 0, 'ctrl2.state.cluster': 0 },
      { ...dead, probeTimeout: 9_999 },
      { ...dead, 'context.profile.network.bandwidth': 1 },
      { ...dead, isolated: [2] },
      { ...dead, 'ctrl1.state.raft.durable.removed': true },
      { ...dead, 'ctrl2.state.raft.configuration.members': [] },
    ],
  ],
);
