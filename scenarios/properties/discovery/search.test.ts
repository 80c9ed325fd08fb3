import { SECOND } from '../../../sim/index.ts';
import { patched } from '../../testing/patch.ts';
import { LEADING, SILENT, imageOf, partial, testCases } from '../testing/checker-cases.ts';
import { search } from './search.ts';

const SEARCHER = {
  raft: LEADING,
  cluster: 0,
  fixed: { settings: { discovery: { seeds: [0, 1], services: [4], retry: { min: 10, max: SECOND } } } },
  membership: {
    discovery: {
      rounds: 1,
      repairing: false,
      known: [
        { node: 2, contact: null },
        { node: 1, contact: { incarnation: 1 } },
      ],
    },
  },
};
const DISCOVERY = 'membership.discovery';
const nextRound = { [`${DISCOVERY}.rounds`]: 3 };
const second = { [`first.${DISCOVERY}.rounds`]: 2 };

testCases(
  'checks the recipients of a round and the wait after it',
  { first: SEARCHER, sent: ['hello'], savesFirst: false, wait: 10, input: { kind: 'timer' }, now: 5 },
  (s, { world, report }) => {
    const monitor = search(s.context).monitor(world, report, new Set());
    const send = () => {
      for (const kind of s.sent) monitor.onSend?.(0, kind === 'hello' ? 1 : 4, partial({ kind }));
    };
    monitor.onSend?.(0, 4, partial({ kind: 'lookup' }));
    world.events += 1;
    if (s.savesFirst) send();
    monitor.onSaving?.(0, imageOf(0));
    monitor.onStep?.(0, undefined, partial(s.first), null);
    if (!s.savesFirst) send();
    world.now += s.wait;
    monitor.onStep?.(0, partial(s.first), partial(patched(s.first, nextRound)), partial(s.input));
  },
  [
    [
      SILENT,
      {},
      { wait: 2 * SECOND },
      { savesFirst: true },
      { ...second, savesFirst: true, sent: ['hello', 'lookup'] },
      { wait: 9, input: null },
      { wait: 0, 'first.cluster': 1 },
      { wait: 9, 'ctrl1.paused': true },
    ],
    ['repeats its search', { wait: 9 }, { wait: 9, now: 0 }],
    ['a hello to ctrl2', { sent: [] }],
    ['before its seeds', { sent: ['hello', 'lookup'] }],
    ['one of its services', second, { 'first.fixed.settings.discovery.seeds': [] }],
  ],
);

testCases(
  'restarts the wait of a blank node at a new contact or a new search',
  { 'ctrl1.state': SEARCHER, before: SEARCHER, after: SEARCHER, at: 8 * SECOND, isPaused: false },
  (s, bench) => {
    const monitor = bench.monitor(search(s.context));
    monitor.onStep?.(0, undefined, partial(s.before), null);
    bench.world.now = s.at;
    monitor.onStep?.(0, partial(s.before), partial(s.after), null);
    bench.world.node(0).paused = s.isPaused;
    monitor.onConditions?.();
    bench.runUntil(20 * SECOND);
  },
  [
    ['at 1000002:', {}, { [`before.${DISCOVERY}.repairing`]: true, [`after.${DISCOVERY}.repairing`]: true }],
    [
      'at 9000002:',
      { [`after.${DISCOVERY}.known.1.contact.incarnation`]: 2 },
      { [`after.${DISCOVERY}.repairing`]: true },
    ],
    [SILENT, { isPaused: true }, { 'ctrl1.state.cluster': 1 }, { 'ctrl1.state': undefined }],
  ],
);
