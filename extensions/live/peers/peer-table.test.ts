import { expect, it } from 'vitest';
import { PeerTable } from './peer-table.ts';

const link = (instance: string, incarnation: number | null) => ({
  instance,
  incarnation,
  close() {},
});

it.each([
  ['a blank process', null, 'first'],
  ['another incarnation', 2, 'first'],
  ['the same incarnation', 1, 'waiting'],
])('a member displaces only a process that is known not to be the member: %s', (_, incarnation, expected) => {
  const table = new PeerTable({ isMember: (_node, each) => each === 1, duplicate() {} });
  const member = link('later', 1);
  table.add(0, link('earlier', incarnation));
  expect(table.add(0, member)).toBe(expected);
  table.remove(0, member);
});

it.each([
  ['its silent predecessor', { isSilent: true }, 'first'],
  ['a process that still sends', { isSilent: false }, 'waiting'],
  ['a silent process at another address', { isSilent: true, address: 'tls:other:1' }, 'waiting'],
])('a restarted member takes the place only of its silent predecessor: %s', (_, earlier, expected) => {
  const table = new PeerTable({ isMember: () => true, duplicate() {} });
  const member = { ...link('later', 1), address: 'tls:own:1' };
  table.add(0, { ...link('earlier', 1), address: 'tls:own:1', ...earlier });
  expect(table.add(0, member)).toBe(expected);
  table.remove(0, member);
});

it('sends on the newest connection that flows, and keeps two', () => {
  const table = new PeerTable({ isMember: () => true, duplicate() {} });
  const closed: string[] = [];
  const [old, stalled, newest] = ['old', 'stalled', 'newest'].map((name) => ({
    ...link('one', 1),
    isFlowing: name !== 'stalled',
    close: () => closed.push(name),
  }));
  for (const each of [old, stalled]) table.add(0, each);
  expect(table.chosen(0)).toBe(old);
  table.add(0, newest);
  expect(table.chosen(0)).toBe(newest);
  expect(closed).toEqual(['stalled']);
});

it('leaves two connections open if the ends see four new ones in opposite orders', () => {
  const open = new Set(['a1', 'a2', 'b1', 'b2']);
  const arrivals = { a: ['b1', 'b2', 'a1', 'a2'], b: ['a1', 'a2', 'b1', 'b2'] };

  for (const [end, names] of Object.entries(arrivals)) {
    const table = new PeerTable({ isMember: () => true, duplicate() {} });
    for (const name of names) {
      const dialed = name.startsWith(end) ? 'tls:peer:1' : null;
      table.add(0, { ...link('one', 1), isFlowing: true, dialed, close: () => open.delete(name) });
    }
  }

  expect([...open]).toEqual(['a2', 'b2']);
});
