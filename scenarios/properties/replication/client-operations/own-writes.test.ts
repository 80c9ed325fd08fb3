import { SILENT, partial, testCases } from '../../testing/checker-cases.ts';
import { OwnWrites } from './own-writes.ts';

testCases(
  'compares a read with the writes that were acknowledged before its first attempt',
  { retry: { kind: 'read', tag: 1 }, response: { kind: 'answer', tag: 1, index: 4 } },
  (s, { world, report }) => {
    const writes = new OwnWrites(s.context, world, report);
    for (const index of [5, 3]) writes.onDeliver(0, 4, partial({ kind: 'result', index }));
    writes.onSend(4, 0, partial({ kind: 'read', tag: 1 }));
    writes.onDeliver(0, 4, partial({ kind: 'result', index: 9 }));
    writes.onSend(4, 0, partial(s.retry));
    writes.onDeliver(0, 4, partial(s.response));
  },
  [
    [
      'earlier write. Expected a state at 5',
      {},
      { retry: { kind: 'command', tag: 2 } },
      { 'ctrl1.ppm': 501, 'context.options.reads': 'read-index' },
    ],
    ['Leases rely on clocks', { 'ctrl1.ppm': 501 }],
    [SILENT, { 'response.index': 5 }, { 'response.kind': 'changed' }, { 'retry.tag': 2 }],
  ],
);
