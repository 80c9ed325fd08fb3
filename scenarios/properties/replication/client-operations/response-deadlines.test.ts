import { SECOND } from '../../../../sim/index.ts';
import { patched } from '../../../testing/patch.ts';
import { SILENT, partial, testCases } from '../../testing/checker-cases.ts';
import { clientOperations } from './client-operations.ts';

const queued = { 'ctrl2.state.durable.log.length': 99 };

// The elections, a lease and a transfer take 4.7 s, in which a member must apply 7 entries.
testCases(
  'reports an unanswered request at its deadline',
  {
    now: 5,
    kind: 'read',
    applied: 1,
    links: [{}, {}],
    stopped: 0,
    changes: false,
    'context.controller': { join: { timeout: SECOND }, operate: { timeout: 1 } },
  },
  (s, bench) => {
    const { world } = bench;
    const monitor = bench.monitor(clientOperations(s.context));
    for (const id of [6, 7]) monitor.onRequest?.(1, id, partial({ kind: s.kind }), -1, 0);
    monitor.onRespond?.(1, 6, partial({}), -1);
    world.now = 9;
    world.setOneWay(1, 3, s.links[0] ?? {});
    world.setOneWay(3, 1, s.links[1] ?? {});
    world.setLink(1, 4, { loss: 0.5 });
    world.node(1).state &&= patched(s.ctrl2.state, { 'replica.applied': s.applied });
    monitor.onStop?.(s.stopped, null);
    if (s.changes) monitor.onConditions?.();
    bench.runUntil(20 * SECOND);
  },
  [
    [
      'at 4700005: answered',
      {},
      { applied: 3 },
      { ...queued, applied: 7 },
      { 'ctrl2.state.replica.applied': 4, applied: 9 },
      { 'links.0.cut': true },
    ],
    ['seen nothing; it is follower', {}, { 'links.0.clogged': true }, { 'links.1.loss': 1 }],
    ['seen nothing [', { 'ctrl2.state': undefined }],
    ['at 4700009:', { changes: true }],
    ['at 5900005:', { kind: 'join' }, { kind: 'operate' }, { kind: 'init' }],
    ['at 9400005:', { applied: 4 }, { ...queued, applied: 8 }],
    [
      SILENT,
      { kind: 'api-outage' },
      { stopped: 1 },
      { 'ctrl2.savingSince': 0 },
      { 'ctrl3.paused': true },
      { 'links.0.loss': 0.5 },
      { 'links.1.loss': 0.5 },
      { 'context.profile.network.loss': 0.5 },
    ],
  ],
);
