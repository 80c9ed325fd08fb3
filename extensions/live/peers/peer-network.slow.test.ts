import { expect, it } from 'vitest';
import { nodeNumber } from '../identity/node-number.ts';
import { listening, soon } from './testing/test-peers.ts';

it('a second process with the same certificate is ignored and reported, until the first one ends', async () => {
  const [own, first, second] = [await listening('ctrl1'), await listening('ctrl2'), await listening('ctrl2')];
  first.network.reach(own.address);
  await soon(() => expect(own.connected).toEqual(['ctrl2']));
  second.network.reach(own.address);
  await soon(() => expect(second.lines.join()).toContain('ctrl1 ignores this process'));
  expect(own.lines.join()).toContain(`the one at ${first.address} stays connected`);
  second.network.send(nodeNumber('ctrl1'), 'ignored');
  own.network.send(nodeNumber('ctrl2'), 'to the first');
  await soon(() => expect(first.messages).toHaveLength(1));
  expect(own.messages).toEqual([]);
  expect(second.messages).toEqual([]);

  await first.network.close();
  await soon(() => expect(own.network.peers()).toMatchObject([{ address: second.address }]));
});

it('a member takes its place from a process that has its certificate, but is not the member', async () => {
  const [own, member] = [await listening('ctrl1'), await listening('ctrl2')];
  const other = await listening('ctrl2', { incarnation: () => 2 });
  other.network.reach(own.address);
  await soon(() => expect(own.connected).toEqual(['ctrl2']));
  member.network.reach(own.address);
  await soon(() => expect(own.network.peers()).toMatchObject([{ address: member.address }]));
});

it('a member that has joined since it connected keeps its place against a copy of its folder', async () => {
  let incarnation: number | null = null;
  const [own, copy] = [await listening('ctrl1'), await listening('ctrl2')];
  const member = await listening('ctrl2', { incarnation: () => incarnation });
  member.network.reach(own.address);
  await soon(() => expect(own.incarnations).toEqual([null]));
  incarnation = 1;
  await soon(() => expect(own.incarnations).toContain(1));
  copy.network.reach(own.address);
  await soon(() => expect(copy.connected).toEqual(['ctrl1']));
  copy.network.send(nodeNumber('ctrl1'), 'of the copy');
  own.network.send(nodeNumber('ctrl2'), 'to the member');
  await soon(() => expect(member.messages).toHaveLength(1));
  expect(own.network.peers()).toMatchObject([{ address: member.address }]);
  expect(own.messages).toEqual([]);
});

it('a peer of a release before 0.5.0 is refused, with the advice to upgrade through that one', async () => {
  const [own, outdated] = [await listening('ctrl1'), await listening('ctrl2', { isOutdated: true })];
  outdated.network.reach(own.address);
  await soon(() => expect(own.lines.join()).toContain('upgrade all members to 0.5.0 first'));
  expect(own.connected).toEqual([]);
});
