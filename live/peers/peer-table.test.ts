import { expect, it } from 'vitest';
import { PeerTable } from './peer-table.ts';

const link = (instance: string, incarnation: number | null | undefined) => ({
  instance,
  incarnation,
  close() {},
});

it.each([
  ['a blank process', null, 'first'],
  ['another incarnation', 2, 'first'],
  ['the same incarnation', 1, 'waiting'],
  ['a release that does not report its incarnation', undefined, 'waiting'],
])('a member displaces only a process that is known not to be the member: %s', (_, incarnation, expected) => {
  const table = new PeerTable({ isMember: (_node, each) => each === 1, duplicate() {} });
  const member = link('later', 1);
  table.add(0, link('earlier', incarnation));
  expect(table.add(0, member)).toBe(expected);
  table.remove(0, member);
});
