import { expect, it } from 'vitest';
import { Actor } from './actor.ts';
import { Traffic } from './traffic.ts';

it('splits a batch between two requests, unless one of them sends that batch on its own', () => {
  const traffic = new Traffic({ now: () => 0, event: () => 0, changed() {} });
  const [a, b] = [new Actor('A', 0), new Actor('B', 0)];
  const senders = (...shapes: string[]): string =>
    traffic
      .sendersOf(
        shapes.map((shape) => ({ text: shape, shape, reads: [], writes: [] })),
        a,
      )
      .map(({ name }) => name)
      .join('');
  traffic.actors = [a];
  expect(senders('GET', 'TTL')).toBe('AA');
  traffic.actors = [a, b];
  expect({
    sameCommand: senders('GET', 'GET'),
    ownBatch: senders('GET', 'TTL'),
    twoBatches: senders('GET', 'TTL', 'GET', 'TTL'),
  }).toEqual({ sameCommand: 'AB', ownBatch: 'AA', twoBatches: 'AABB' });
  b.isHeld = true;
  expect(senders('GET', 'GET')).toBe('AA');
});
