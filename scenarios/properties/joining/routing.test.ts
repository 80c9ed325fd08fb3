import { expect, it } from 'vitest';
import { patched } from '../../testing/patch.ts';
import type { Patch } from '../../testing/patch.ts';
import { partial } from '../testing/checker-cases.ts';
import { recordCalls } from '../testing/recorded-calls.ts';
import { JoinChecks } from './join-checks.ts';
import { JoinCompletion } from './join-completion.ts';
import { JoinFixture, LEADER, NEWCOMER } from './testing/join-fixture.ts';

const ADDED = {
  'configuration.index': 2,
  'configuration.members.3': { id: 3, incarnation: 9, suffrage: 'staging' },
};

it.each<[number, Patch, string[]]>([
  [LEADER, { commit: 2 }, []],
  [LEADER, { 'role.kind': 'follower' }, []],
  [LEADER, ADDED, ['onMemberAdded']],
  [LEADER, { ...ADDED, 'durable.term': 9 }, []],
  [1, { ...ADDED, commit: 2 }, ['onCommit']],
  [1, { 'configuration.index': 2, 'configuration.members.length': 2, commit: 2 }, ['onCommit']],
])('passes a step of node %i that sets %j to exactly %j', (node, change, expected) => {
  const b = new JoinFixture();
  const calls: string[] = [];
  recordCalls(calls, JoinChecks, 'onMemberAdded');
  recordCalls(calls, JoinCompletion, 'onCommit');
  b.raft(node, patched(b.controller(node).raft, change));
  expect(calls).toEqual(expected);
});

it.each([
  [{ kind: 'evicted', incarnation: 3 }, false],
  [{ kind: 'join-given-up', ticket: 3 }, false],
  [{ kind: 'evicted', incarnation: 4 }, true],
])('reports the removal of incarnation 3 after the note %j: %s', (note, isReported) => {
  const b = new JoinFixture().note(LEADER, partial({ ...note, node: 2 }));
  b.setMembers(b.controller(LEADER).raft.configuration.members.slice(0, 2), false);
  expect(b.violated).toEqual(isReported ? ['join-atomic'] : []);
});

it('allows each suffrage that an operator has requested', () => {
  const b = new JoinFixture();
  for (const suffrage of ['learner', 'voter'] as const)
    b.request(LEADER, { kind: 'join', tag: 1, node: NEWCOMER, address: 'x', suffrage });
  expect(b.validate().addMember('learner').violated).toEqual([]);
});
