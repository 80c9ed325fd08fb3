import { SECOND } from '../../../../sim/index.ts';
import { LEADING, SILENT, partial, testCases } from '../../testing/checker-cases.ts';
import { AgreedRecords } from './agreed-records.ts';

const STATE = { raft: LEADING, status: { view: {}, peers: [undefined, undefined, { online: true }] } };
const PROGRESS = 'ctrl1.state.raft.role.progress';
const RECORD = 'ctrl2.state.raft.replica.machine.status.2';
const resending = { [`${PROGRESS}.1.inflight`]: [3], [`${PROGRESS}.1.sentAt`]: SECOND };

// The record of ctrl3 on ctrl2 is due after 1 s and a commit round of 74 ms. Entries are resent after 150 ms, and snapshots after 250 ms.
testCases(
  "expects a record to equal the leader's view by its deadline",
  {
    'ctrl1.state': STATE,
    'ctrl2.state': STATE,
    'context.options.maxAppendEntries': 16,
    'context.options.applyDelay': 5_000,
    truths: {
      '1/2': { online: true, reference: 0, since: 0 },
      '0/2': { online: true, since: 0 },
      '1/0': { reference: 0 },
      '2/0': { reference: 0 },
    },
    leader: { node: 0, since: 0 },
    latest: 0,
    isChecked: true,
    timedOutOn: 1,
    transfers: [] as boolean[],
    appliedAt: 1_073_999,
    wakes: true,
  },
  (s, bench) => {
    const truths: Record<string, object> = s.truths;
    const truth = { leader: s.leader, of: (a: number, b: number) => truths[`${a}/${b}`] };
    const records = new AgreedRecords(
      s.context,
      bench.world,
      bench.report,
      partial(truth),
      s.isChecked,
      SECOND,
    );
    records.onLeaderLinkChange(1, 0);
    records.onTruthChange([bench.world.now, s.latest]);
    bench.world.now = 7;
    records.onLateTimeout(s.timedOutOn, 2);
    for (const isTransferring of s.transfers) records.onTransfer(0, isTransferring);
    bench.world.now = s.appliedAt;
    records.onRecordsApplied(1);
    if (s.wakes) bench.runUntil(9 * SECOND, () => records.wake());
  },
  [
    [
      'at 1074000: record-converges',
      {},
      { appliedAt: 1_074_000 },
      { appliedAt: 1_074_000, wakes: false },
      { [`${PROGRESS}.1.sentAt`]: SECOND },
    ],
    ['Expected online; seen no record', {}],
    ['Expected offline; seen online', { [RECORD]: { online: true }, 'ctrl1.state.status.peers': [] }],
    [
      'at 1074007:',
      { timedOutOn: 0 },
      { transfers: [true, false] },
      { latest: 7, 'truths.1/2.since': 7 },
      { latest: 7, 'truths.0/2.since': 7 },
      { latest: 7, 'leader.since': 7 },
    ],
    ['at 1224000:', resending],
    ['at 1324000:', { [`${PROGRESS}.1.sentAt`]: SECOND, [`${PROGRESS}.1.mode`]: 'snapshot' }],
    [
      'at 1298000:',
      { ...resending, 'truths.2/0.reference': 2 },
      { ...resending, 'ctrl1.state.raft.configuration.members.2.suffrage': 'learner' },
    ],
    [
      SILENT,
      { [RECORD]: { online: true } },
      { isChecked: false, appliedAt: 2 * SECOND },
      { 'context.options.maxAppendEntries': 15 },
      { 'context.options.applyDelay': 5_001 },
      { transfers: [true] },
      { 'leader.node': -1 },
      { 'truths.1/2.online': undefined },
      { 'truths.0/2.online': undefined },
      { 'truths.1/2.reference': 1 },
      { 'ctrl1.state': undefined },
      { 'ctrl2.state': undefined },
    ],
  ],
);
