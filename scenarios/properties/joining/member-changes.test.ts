import { expect, it } from 'vitest';
import { partial } from '../testing/checker-cases.ts';
import { JoinFixture, LEADER, NEWCOMER } from './testing/join-fixture.ts';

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
