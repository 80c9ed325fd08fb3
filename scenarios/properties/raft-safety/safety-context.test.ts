import { testCases } from '../testing/checker-cases.ts';

/** Returns the disk of the only initial member of a cluster, before it is bound. */
const bootstrapped = (node: number, cluster: number) => ({
  membership: {
    joining: { cluster: 0, incarnation: 7 },
    founding: { decided: { cluster, founders: [{ node, incarnation: 7 }] } },
  },
});
const FIRST_DISK = 'ctrl1.durable.membership';
const SECOND_DISK = 'ctrl2.durable.membership';

testCases(
  'names a second cluster as the cause of a violation',
  { 'ctrl1.durable': bootstrapped(0, 5), 'ctrl2.durable': bootstrapped(1, 6) },
  (_, { checkers }) => checkers.safety.violate('log-matching', 0, 'Wrong.', 'a', 'b'),
  [
    [
      ': ctrl2 bootstrapped a second cluster alongside that of ctrl1. Wrong.',
      {},
      { [FIRST_DISK]: { joining: { cluster: 5 } } },
    ],
    [
      ': ctrl1 bootstrapped a second cluster alongside that of ctrl2.',
      { [`${SECOND_DISK}.joining.cluster`]: 9 },
      { [`${SECOND_DISK}.founding.decided.founders.1`]: { node: 0, incarnation: 1 } },
    ],
    [
      ': Wrong.',
      { 'ctrl2.durable': bootstrapped(1, 5) },
      { 'ctrl2.durable': bootstrapped(2, 6) },
      { [`${SECOND_DISK}.joining.incarnation`]: 8 },
    ],
  ],
);
