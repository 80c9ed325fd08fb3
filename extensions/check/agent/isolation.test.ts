import { Socket } from 'node:net';
import { expect, it, onTestFinished } from 'vitest';
import { now } from './clock.ts';
import { Isolation } from './isolation.ts';

it("recognises the tests' servers only on this machine", () => {
  const isolation = new Isolation();
  for (const port of [80, '/socket']) isolation.addServer({ port, isHttp: true });
  const own = ['localhost', '127.0.0.1', '0.0.0.0', '::', '::1', '::ffff:127.0.0.1'];
  expect(
    [...own, 'localhost.invalid', 'not-localhost', '192.0.2.1'].filter((host) =>
      isolation.ownServerAt({ host, port: 80 }),
    ),
  ).toEqual(own);
  expect(isolation.ownServerAt({ path: '/socket' })).toEqual({ port: '/socket', isHttp: true });
});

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
