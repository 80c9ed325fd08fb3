import { expect, it } from 'vitest';
import { listedMembers } from './listed-members.ts';

const members = [
  { id: 1, incarnation: 10, suffrage: 'voter' },
  { id: 2, incarnation: 20, suffrage: 'voter' },
] as const;

it('a member lists itself and the others', () => {
  expect(listedMembers(members, { id: 2, incarnation: 20 })).toEqual(members);
});

it('a member that has lost its disk does not take its earlier incarnation for itself', () => {
  expect(listedMembers(members, { id: 2, incarnation: 21 })).toEqual([members[0]]);
});
