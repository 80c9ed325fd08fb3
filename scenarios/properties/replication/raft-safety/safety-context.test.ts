import { testCases } from '../../testing/checker-cases.ts';

/** Returns the disk of the only initial member of a cluster, before it is bound. */
const bootstrapped = (node: number, cluster: number) => ({
  membership: {
    joining: { cluster: 0, incarnation: 7 },
    founding: { decided: { cluster, founders: [{ node, incarnation: 7 }] } },
  },
});

testCases(
  'names a second cluster as the cause of a violation',
  { 'ctrl1.durable': bootstrapped(0, 5), 'ctrl2.durable': bootstrapped(1, 6), order: [0, 1] },
  ({ order }, { checkers, world }) => {
    for (const node of order) checkers.recordBootstrap(world.durable(node));
    checkers.violate('log-matching', 0, { message: 'Wrong.', expected: 'a', seen: 'b' });
  },
  [
    [
      ': ctrl2 bootstrapped a second cluster alongside that of ctrl1. Wrong.',
      {},
      { 'ctrl1.durable.membership.joining.cluster': 5 },
    ],
    [': ctrl1 bootstrapped a second cluster alongside that of ctrl2.', { order: [1, 0] }],
    [
      ': Wrong.',
      { 'ctrl2.durable': bootstrapped(1, 5) },
      { 'ctrl2.durable': bootstrapped(2, 6) },
      { 'ctrl2.durable.membership.joining.incarnation': 8 },
    ],
  ],
);
