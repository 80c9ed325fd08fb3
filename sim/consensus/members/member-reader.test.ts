import { expect, it } from 'vitest';
import { always } from '../../checks/invariants/always.ts';
import { defineSystem } from '../../system/define-system.ts';
import { scriptedProcess, scriptedProgram } from '../../testing/scripted-process.ts';
import { MemberReader } from './member-reader.ts';
import { BY_NAME, runCluster } from '../testing/scripted-cluster.ts';

const reader = new MemberReader(BY_NAME, ['a', 'b'], [0, 1]);
const read = (state: unknown) => reader.of({ state: () => state, name: () => 'a' }, 0);
const define = (parts: object) =>
  defineSystem({ nodes: { a: scriptedProcess({}) }, consensus: BY_NAME, ...parts });

it.each([
  ['Leader', 'leader'],
  ['StateLeader', 'leader'],
  ['FOLLOWER', 'follower'],
  ['StatePreCandidate', 'pre-candidate'],
  ['PRE_CANDIDATE', 'pre-candidate'],
  ['Nonvoter', 'learner'],
  ['Shutdown', 'removed'],
])('reads the role %s', (role, expected) => {
  expect(read({ role, term: 1 }).role).toBe(expected);
});

it.each([7, 7n, '7'])('reads the term and the index %o', (value) => {
  const member = read({ role: 'leader', term: value, applied: { index: value, sum: 1 } });

  expect(member).toMatchObject({ term: 7n, applied: [{ index: 7n }] });
});

it.each([
  undefined,
  {},
  { exitCode: 1 },
  { role: 'leader' },
  { role: null, term: 1 },
  { role: 'follower', term: -1 },
])('finds no member in %j', (state) => {
  expect(read(state)).toBeNull();
});

it.each([null, [], { index: undefined, sum: undefined }, { index: -1, sum: 0 }])(
  'takes %j for no applied entry',
  (applied) => {
    expect(read({ role: 'leader', term: 1, applied }).applied).toEqual([]);
  },
);

it.each([null, '', -1])('takes %j for no vote', (vote) => {
  expect(read({ role: 'follower', term: 1, vote }).vote).toBeNull();
});

it.each([
  [{ role: 2 }, "consensus.role: returns 2 for a, and must return 'leader'"],
  [{ role: 'master' }, 'consensus.role: returns "master"'],
  [{ term: -2 }, 'consensus.term: returns -2'],
  [{ term: 2 ** 53 }, 'consensus.term: returns 9007199254740992'],
  [{ applied: 5 }, 'consensus.applied: returns 5 for a, and must return an entry such as'],
  [{ applied: { index: 5 } }, 'consensus.applied: returns {"index":5}'],
  [{ applied: { Index: 5, sum: 1 } }, 'consensus.applied: returns'],
  [{ applied: ['set x'] }, 'consensus.applied: returns ["set x"]'],
  [{ applied: [{ index: 2 }, { index: 1 }] }, 'consensus.applied: returns'],
  [{ vote: 1 }, "consensus.vote: returns 1 for a, and must return a member's name"],
  [{ log: [{ term: 1 }] }, 'consensus.log: returns'],
  [{ log: [1, 3].map((index) => ({ index, term: 1 })) }, 'consensus.log: returns'],
])('names the field that returns %j', (fields, message) => {
  expect(() => read({ role: 'leader', term: 1, ...fields })).toThrow(message);
});

it('names the field that throws', () => {
  const consensus = { ...BY_NAME, term: (state: { raft: { term: number } }) => state.raft.term };

  expect(() => runCluster([{}], { consensus })).toThrow(/^consensus\.term: throws TypeError.* of a$/);
});

it.each(['role', 'term'])('names the field %s if it never returns anything', (field) => {
  const consensus = { ...BY_NAME, [field]: (state: { misspelt?: string }) => state.misspelt };

  expect(() => runCluster([{}], { consensus })).toThrow(
    `consensus.${field}: returns nothing for a in the whole run`,
  );
});

it.each([
  [{ consensus: null }, 'consensus must be an object'],
  [{ consensus: { ...BY_NAME, leader: String } }, "consensus has no field 'leader'"],
  [{ consensus: { role: String } }, 'consensus.term must be a function'],
  [{ consensus: { ...BY_NAME, applied: 'applied' } }, 'consensus.applied must be a function'],
  [{ consensus: { ...BY_NAME, applied: undefined } }, 'consensus.log needs consensus.applied'],
  [{ nodes: { a: scriptedProgram() } }, "give each member's program the option 'state'"],
  [
    { properties: [always('one leader per term', () => true)] },
    "consensus already checks 'one-leader-per-term'",
  ],
])('refuses a mistake in the definition (%#)', (parts, message) => {
  expect(() => define(parts)).toThrow(message);
});
