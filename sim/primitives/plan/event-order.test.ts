import { expect, it } from 'vitest';
import { incarnationInOrder, selectSteps } from './event-order.ts';

it('renumbers the senders of the kept deliveries, and drops those without a sender', () => {
  const start = { kind: 'start', node: 'a' } as const;
  const latest = { kind: 'deliver', node: 'a', from: 'b', message: 'm' } as const;
  const from = (sent: number) => ({ ...latest, sent });
  expect(
    selectSteps([start, start, from(1), from(2), from(3), from(0), latest], [1, 2, 3, 4, 5, 6, 7]),
  ).toEqual([start, from(1), from(0), latest]);
});

it('derives an incarnation from the start and the node', () => {
  expect(incarnationInOrder(2, 3)).toBe(3002);
});
