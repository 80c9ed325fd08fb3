import { LEADING, SILENT, partial, testCases } from '../../testing/checker-cases.ts';
import { Replacement } from './replacement.ts';
import { patched } from '../../../testing/patch.ts';

testCases(
  'requires leases for 97 % of a replacement without other faults',
  {
    'ctrl1.state': undefined,
    totals: { right: 96, n: 100 },
    members: [
      { id: 0, incarnation: 2 },
      { id: 3, incarnation: 9 },
    ],
    early: 'ctrl4',
    fault: { kind: 'crash', node: 'ctrl2' },
  },
  (s, bench) => {
    const [{ world }, replacement] = [bench, bench.checker(Replacement)];
    replacement.leases = { totals: () => s.totals };
    replacement.onConditions();
    replacement.onFault(partial({ kind: 'crash', node: s.early }));
    replacement.onStep(0, LEADING, patched(LEADING, { 'configuration.members': s.members }));
    replacement.onFault(partial(s.fault));
    world.recoveryFrom = 0;
    replacement.onConditions();
    world.now = 1;
    replacement.onEnd();
  },
  [
    [
      ['at 0: leadershipShare = 96/100', 'a lease for 97 %'],
      {},
      { 'fault.kind': 'diskWipe' },
      { 'fault.kind': 'restart' },
    ],
    [
      'leadershipShare',
      { 'totals.right': 97 },
      { early: 'ctrl2' },
      { 'fault.node': 'ctrl4' },
      { 'fault.kind': 'pause' },
      { 'members.0.incarnation': 1 },
      { 'ctrl2.state': undefined, 'ctrl3.state': undefined },
    ],
    [SILENT, { totals: { right: 0, n: 0 } }],
  ],
);
