import { expect, it } from 'vitest';
import { Bench } from '../../testing/checker-cases.ts';
import { ContactTimes } from './contact-times.ts';

it('attributes each message to the disk from which it was sent', () => {
  const bench = new Bench();
  const [{ world }, contacts] = [bench, bench.checker(ContactTimes)];
  const members = [7, 8, 3, 9].map((incarnation) => ({ id: 2, incarnation, suffrage: 'voter' as const }));
  world.node(1).offset = 100;
  contacts.recordIncarnation(2, 7);
  contacts.onStart(2, { kind: 'durable' });
  world.now = 10;
  contacts.onStart(2, { kind: 'blank' });
  for (const incarnation of [7, 8]) contacts.recordIncarnation(2, incarnation);
  for (const sentAt of [9, 10, 11, 9]) {
    world.now += 1;
    contacts.recordDelivery(2, 1, sentAt);
  }
  expect(
    members.map((member) => [
      contacts.tookPart(member),
      contacts.of(1, member)?.local ?? -1,
      contacts.of(0, member)?.at ?? -1,
    ]),
  ).toEqual([
    [true, 111, -1],
    [true, 113, -1],
    [true, -1, -1],
    [false, -1, -1],
  ]);
});
