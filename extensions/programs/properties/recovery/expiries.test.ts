import { expect, it } from 'vitest';
import { HOUR, MILLISECOND, SECOND } from '../../../../sim/index.ts';
import { ANN, DB } from '../testing/mock-program.ts';
import { MockWorld } from '../testing/mock-world.ts';
import { AwaitedExpiries, formatExpiry, unfinishedWork } from './expiries.ts';
import type { Expiry } from './expiries.ts';

const key = (subject: string, ms: number): Expiry => ({
  kind: 'key',
  node: DB,
  subject,
  due: ms * MILLISECOND,
  describe: () => subject,
});

it('states the time that an expiry has left, from one second on', () => {
  expect([1999, 2000].map((ms) => formatExpiry(key('a', ms), SECOND))).toEqual([
    'a',
    'a, which expires in 1 s',
  ]);
});

it('awaits the first expiries until they are renewed, and later ones only if they are over a quarter longer', () => {
  const awaited = new AwaitedExpiries();
  const update = (seconds: number, dues: Record<string, number>) =>
    awaited
      .update(
        Object.entries(dues).map(([name, ms]) => key(name, ms)),
        seconds * SECOND,
        100 * SECOND,
      )
      .map(({ subject }) => subject);
  expect(update(1, { past: 1000, kept: 5000, renewed: 4000, distant: 100_000 })).toEqual([
    'distant',
    'kept',
    'renewed',
  ]);
  expect(update(2, { kept: 5099, renewed: 4100, repeated: 7000, backoff: 7001 })).toEqual([
    'backoff',
    'kept',
  ]);
});

it.each([
  [2 * HOUR - 1, 100, true],
  [2 * HOUR, 7210, false],
  [2 * HOUR, 7211, true],
])('counts a keep-alive probe after %d µs in a run of up to %d s: %s', (keepAliveIdle, latestEnd, counts) => {
  const world = new MockWorld({ watches: [] }, latestEnd);
  const ann = world.start(ANN);
  for (const fields of [{}, { keepAliveIdle }]) ann.connect(world.start(DB), fields);
  world.start(DB);
  expect(unfinishedWork(world.worldView)).toBe(counts ? 'a TCP keep-alive probe of ann' : null);
});
