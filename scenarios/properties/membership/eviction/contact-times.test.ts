import { expect, it } from 'vitest';
import { Bench } from '../../testing/checker-cases.ts';
import { ContactTimes } from './contact-times.ts';

it('attributes each message to the disk from which it was sent', () => {
  const { world } = new Bench();
  const contacts = new ContactTimes(world);
  const members = [7, 8, 3, 9].map((incarnation) => ({ id: 2, incarnation, suffrage: 'voter' as const }));
  world.node(1).offset = 100;
  contacts.onIncarnation(2, 7);
  contacts.onStart(2, false);
  world.now = 10;
  contacts.onStart(2, true);
  for (const incarnation of [7, 8]) contacts.onIncarnation(2, incarnation);
  for (const sentAt of [9, 10, 11, 9]) {
    world.now += 1;
    contacts.onDeliver(2, 1, sentAt);
  }
  expect(
    members.map((member) => [
      contacts.tookPart(member),
      contacts.localOf(1, member),
      contacts.timeOf(0, member),
    ]),
  ).toEqual([
    [true, 111, -1],
    [true, 113, -1],
    [true, -1, -1],
    [false, -1, -1],
  ]);
});
