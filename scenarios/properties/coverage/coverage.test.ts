import { describe, expect, it } from 'vitest';
import type { ClusterTypes } from '../../nodes/raft-cluster/types.ts';
import { patched } from '../../testing/patch.ts';
import { partial } from '../testing/checker-cases.ts';
import { MonitorFixture } from '../testing/monitor-fixture.ts';
import { voters } from '../testing/builders.ts';
import { coverage, COVERAGE } from './coverage.ts';

type Note = ClusterTypes['Note'];

const gained = (term: number): Note => ({ kind: 'leadership-gained', term });
const read: ClusterTypes['Request'] = { kind: 'read', tag: 1, query: { kind: 'get', key: 0 } };
const answer: ClusterTypes['Response'] = { kind: 'answer', tag: 1, index: 1, answer: null };
const command: ClusterTypes['Request'] = {
  kind: 'command',
  tag: 1,
  session: 2,
  sequence: 1,
  command: { kind: 'put', key: 0, value: 1 },
};
const refused = (reason: 'TRANSFER_FAILED' | 'UNKNOWN_OUTCOME'): ClusterTypes['Response'] => ({
  kind: 'refused',
  tag: 1,
  reason,
  leader: null,
});
const operated = (wish: object, outcome: object): Note => partial({ kind: 'operator-wish', wish, outcome });
const transfer = { verb: 'transfer-leadership', to: null };
const configured = (count: number, index: number, committed: boolean): Note => ({
  kind: 'configuration',
  configuration: { index, members: voters(count), removed: [] },
  committed,
});

/** For each property, the events that reach it in a newly started cluster of three. */
const SIGHTS: Record<string, (b: MonitorFixture) => unknown> = {
  'leader-changed': (b) => b.note(0, gained(2)).note(1, gained(3)),
  'leader-fell': (b) => b.note(0, gained(2)).stop(0),
  'election-contested': (b) =>
    b
      .note(0, { kind: 'candidate', term: 2, transfer: false })
      .note(1, { kind: 'candidate', term: 2, transfer: false }),
  'candidacy-repeated': (b) =>
    b.note(0, { kind: 'candidate', term: 2, transfer: false }).note(0, { kind: 'pre-candidate', term: 3 }),
  'partition-healed': (b) =>
    b.fault({ kind: 'isolate', node: 'ctrl1' }).fault({ kind: 'isolate', node: 'ctrl1' }, true),
  'log-truncated': (b) => b.note(0, { kind: 'truncated', from: 4 }),
  'log-compacted': (b) => b.note(0, { kind: 'compacted', index: 4 }),
  'snapshot-installed': (b) => b.note(0, { kind: 'snapshot-installed', index: 4, from: 1 }),
  'configuration-changed': (b) => b.note(0, configured(3, 2, true)),
  'configuration-rolled-back': (b) =>
    b.note(0, configured(3, 4, false)).note(0, { kind: 'truncated', from: 4 }),
  'learner-promoted': (b) => b.note(0, configured(3, 2, true)).note(0, configured(4, 3, true)),
  'member-removed': (b) => b.note(0, { kind: 'removed', index: 2 }),
  'transfer-done': (b) => b.respond(0, 1, { kind: 'transferred', tag: 1 }),
  'transfer-failed': (b) => b.respond(0, 1, refused('TRANSFER_FAILED')),
  'read-by-lease': (b) => b.respond(0, b.request(0, read), answer),
  'read-by-index': (b) => {
    const id = b.request(0, read);
    b.world.events += 1;
    b.respond(0, id, answer);
  },
  'command-retried': (b) => {
    b.note(0, gained(2));
    b.request(0, command);
    b.request(0, command);
  },
  'outcome-unknown': (b) => b.respond(0, 1, refused('UNKNOWN_OUTCOME')),
  'restarted-with-disk': (b) => b.stop(0).start(0, b.world.node(1).durable),
  'restarted-blank': (b) => b.stop(0).start(0),
};

describe('the coverage properties', () => {
  it.each(COVERAGE.map((info) => [info.id]))('%s is reached when its event happens, and not before', (id) => {
    const b = new MonitorFixture(coverage()).startAll();
    expect(b.exercised.size).toBe(0);
    SIGHTS[id]?.(b);
    expect(b.exercised.has(id)).toBe(true);
  });

  it("do not count the first leader as a change, or a leader's next term as a repeated candidacy", () => {
    const b = new MonitorFixture(coverage()).startAll();
    b.note(0, { kind: 'candidate', term: 2, transfer: false }).note(0, gained(2));
    b.note(0, { kind: 'leadership-lost', term: 2, reason: 'check-quorum' }).note(0, {
      kind: 'pre-candidate',
      term: 3,
    });
    b.note(0, gained(3));
    expect([...b.exercised.keys()]).toEqual(['leader-fell']);
  });

  it('do not count a link that is still cut as healed, or a single candidate as a contested election', () => {
    const b = new MonitorFixture(coverage()).startAll();
    b.fault({ kind: 'isolate', node: 'ctrl1' }).fault({ kind: 'crash', node: 'ctrl2' }, true);
    b.note(0, { kind: 'candidate', term: 2, transfer: false });
    b.note(0, { kind: 'candidate', term: 2, transfer: true });
    expect(b.exercised.size).toBe(0);
  });
});

it('does not count a configuration that a snapshot repeats as a change', () => {
  const b = new MonitorFixture(coverage()).startAll();
  b.note(0, configured(3, 1, true));
  expect(b.exercised.has('configuration-changed')).toBe(false);
  b.note(0, configured(4, 5, true)).note(0, configured(4, 5, true));
  expect(b.exercised.get('configuration-changed')).toBe(1);
});

it('counts only the situations that have occurred, each once', () => {
  const implied: Record<string, object> = {
    'configuration-rolled-back': { 'log-truncated': 1 },
    'learner-promoted': { 'configuration-changed': 2 },
  };
  for (const [id, act] of Object.entries(SIGHTS)) {
    const b = new MonitorFixture(coverage()).startAll();
    act(b);
    expect(Object.fromEntries(b.exercised)).toEqual({ [id]: 1, ...implied[id] });
  }
});

it.each<[string, (b: MonitorFixture) => unknown, object]>([
  ['a restart of a client', (b) => b.start(3).stop(3).start(3), {}],
  ['a first candidacy', (b) => b.note(0, { kind: 'pre-candidate', term: 3 }), {}],
  ['a retry at a follower', (b) => [b.request(0, command), b.request(0, command)], {}],
  [
    'a refused read',
    (b) => b.respond(0, b.request(0, read), refused('UNKNOWN_OUTCOME')),
    { 'outcome-unknown': 1 },
  ],
  [
    "an operator's transfer",
    (b) => b.note(0, operated(transfer, { kind: 'done', unchanged: false })),
    { 'transfer-done': 1 },
  ],
  [
    "an operator's transfer that has failed",
    (b) => b.note(0, operated(transfer, { kind: 'refused', refusal: { code: 'TRANSFER_FAILED' } })),
    { 'transfer-failed': 1 },
  ],
  [
    "an operator's transfer to the member that leads already",
    (b) => b.note(0, operated(transfer, { kind: 'done', unchanged: true })),
    {},
  ],
  [
    "an operator's transfer that never began",
    (b) => b.note(0, operated(transfer, { kind: 'refused', refusal: { code: 'INVALID_CHANGE' } })),
    {},
  ],
  [
    "an operator's removal",
    (b) => b.note(0, operated({ verb: 'remove', node: 2 }, { kind: 'done', unchanged: false })),
    {},
  ],
  [
    'a repeated response',
    (b) => b.respond(0, b.request(0, read), answer).respond(0, 1, answer),
    { 'read-by-lease': 1 },
  ],
  [
    'the end of a cut and of a partition',
    (b) => ['cut', 'partition'].map((kind) => b.fault(partial({ kind }), true)),
    { 'partition-healed': 2 },
  ],
  [
    'the crash of a former leader',
    (b) => b.note(0, gained(2)).note(0, { kind: 'leadership-lost', term: 2, reason: 'check-quorum' }).stop(0),
    { 'leader-fell': 1 },
  ],
  [
    'a new learner',
    (b) =>
      b
        .note(0, configured(3, 2, true))
        .note(0, patched(configured(4, 3, true), { 'configuration.members.3.suffrage': 'learner' })),
    { 'configuration-changed': 2 },
  ],
])('has exact counts after %s', (_, act, counts) => {
  const b = new MonitorFixture(coverage()).startAll();
  act(b);
  expect(Object.fromEntries(b.exercised)).toEqual(counts);
});
