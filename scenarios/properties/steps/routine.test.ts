import { expect, it } from 'vitest';
import type { Patch } from '../../testing/patch.ts';
import { ROUTINES, routineOf } from './routine.ts';
import { TIMERS } from './step.ts';
import type { Timer } from './step.ts';
import { FOLLOWER, LEADER, stepOf } from './testing/rule-cases.ts';

const timer = (name: Timer): Patch => ({ input: { kind: 'timer', timer: TIMERS.indexOf(name) } });
const request = (kind: string): Patch => ({ before: LEADER, input: { kind: 'request', body: { kind } } });
const receive = (kind: string, fields: object = {}): Patch => ({
  input: { kind: 'receive', from: 1, message: { kind, term: 2, ...fields } },
});
const append = (fields: object = {}): Patch =>
  receive('append', { prevIndex: 4, entries: [], commit: 1, ...fields });
const response = (fields: object = {}): Patch => ({
  before: LEADER,
  'before.role.progress.1.ackedSentAt': 5,
  ...receive('append-response', { success: true, incarnation: 2, index: 2, sentAt: 5, ...fields }),
});
const COMPACTS = { 'after.durable.snapshot.index': 4 };

function classify(patch: Patch): number {
  const { before, after } = stepOf(patch);
  return routineOf(before, after, patch['input'] as Parameters<typeof routineOf>[2]);
}

it('counts each kind of routine step separately', () => {
  const kinds = [
    [timer('heartbeat'), { ...timer('election'), 'before.leader': 0 }, append(), response()],
    [timer('beat'), receive('heartbeat')],
    [timer('apply'), append({ entries: [{}] }), append({ commit: 2 }), response({ index: 3 })],
    [
      { ...request('command'), ...COMPACTS },
      { ...append({ commit: 2 }), ...COMPACTS },
    ],
    [request('command'), request('read'), { ...request('read'), 'before.role': { kind: 'candidate' } }],
    [timer('election'), receive('vote', { preVote: true }), receive('vote-response', { preVote: true })],
  ];
  expect(kinds).toHaveLength(ROUTINES);
  expect(kinds.map((steps) => steps.map(classify))).toEqual(
    kinds.map((steps, kind) => steps.map(() => kind)),
  );
});

it('never lets the monitor skip an unusual step', () => {
  const unusual = [
    { ...timer('beat'), 'after.configuration.index': 5 },
    { ...timer('beat'), 'after.durable.term': 3 },
    timer('transfer'),
    request('open-session'),
    { ...request('read'), 'before.role.transfer': {} },
    append({ term: 1 }),
    append({ prevIndex: 3 }),
    append({ commit: 0 }),
    { ...append(), ...COMPACTS },
    response({ success: false }),
    response({ term: 1 }),
    response({ sentAt: 4 }),
    { ...response(), 'before.role': FOLLOWER.role },
    { ...response(), 'before.role.progress.1.mode': 'probe' },
    { ...response(), 'before.role.progress.1.inflight': [3] },
    receive('vote', { preVote: false }),
    { ...receive('vote', { preVote: true }), 'after.leader': 1 },
    receive('vote', { preVote: true, to: 9 }),
    append({ to: 9 }),
    response({ incarnation: 9 }),
    { ...append({ commit: 2 }), 'before.configuration.index': 4, 'after.commit': 2 },
    receive('snapshot'),
  ];
  expect(unusual.filter((step) => classify(step) !== -1)).toEqual([]);
});
