import { patched } from '../../../../testing/patch.ts';
import { LEADING, LEASE, SILENT, testCases } from '../../../testing/checker-cases.ts';

testCases(
  'forbids a commit in a higher term until the lease ends',
  { now: LEASE - 1, term: 3, 'ctrl1.state.role.quorumSentAt': 0 },
  (s, bench) => {
    bench.commit(2, patched(LEADING, { 'durable.term': s.term }));
    bench.checkers.leases.onLeaseRenewal(0, s.ctrl1.state);
    bench.checkers.leases.check(0, s.ctrl1.state);
  },
  [
    [['for 1 µs more', 'for 1 µs more'], {}],
    [SILENT, { now: LEASE }, { term: 2 }, { 'ctrl2.ppm': 501 }],
  ],
);
