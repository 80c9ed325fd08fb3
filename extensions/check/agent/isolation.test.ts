import { Socket } from 'node:net';
import { expect, it, onTestFinished } from 'vitest';
import { now } from './clock.ts';
import { Isolation } from './isolation.ts';

it('settles as soon as no foreign connection is active', async () => {
  const isolation = new Isolation();
  let samples = 0;
  isolation.connections.set({}, { awaitsReply: true, activeAt: -Infinity });
  isolation.connections.set(
    {},
    {
      awaitsReply: true,
      get activeAt() {
        samples += 1;
        return samples === 1 ? Infinity : -Infinity;
      },
    },
  );
  const began = now();
  await isolation.settle();
  // On an overloaded machine, the time limit may end the wait first.
  expect(now() - began < 1500 ? [2] : [1, 2]).toContain(samples);
});

it('closes SMTP and HTTP/2 at its start, diverted connections at its end, and covers new threads meanwhile', () => {
  const isolation = new Isolation();
  onTestFinished(() => isolation.end());
  for (const protocol of ['http', 'smtp', 'http2', 'unknown'])
    isolation.connections.set(new Socket(), { protocol, isDiverted: protocol === 'unknown' });
  const state = () => [
    isolation.applies,
    new Isolation().isActive,
    ...[...isolation.connections].flatMap(([{ destroyed }, { protocol }]) => (destroyed ? [] : protocol)),
  ];
  isolation.begin();
  expect(state()).toEqual([true, true, 'http', 'unknown']);
  isolation.end();
  expect(state()).toEqual([false, false, 'http']);
});
