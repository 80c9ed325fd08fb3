import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { SpareServers } from './spare-servers.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

function pool() {
  const launched: { data: string; end: () => void; hasEnded: boolean }[] = [];
  const spares = new SpareServers((data: string) => {
    const server = { data, hasEnded: false, end: () => void (server.hasEnded = true) };
    launched.push(server);
    return server;
  });
  return { launched, spares };
}

it('from the second run on, a spare server is started in advance, and each server is given to exactly one run with the same data', () => {
  const { launched, spares } = pool();
  const taken = ['shop', 'bank', 'shop', 'shop', 'bank'].map((data) => spares.take(data));
  expect(launched.map(({ data }) => data)).toEqual(['shop', 'bank', 'shop', 'shop', 'shop', 'bank', 'bank']);
  expect(taken.map((server) => launched.indexOf(server))).toEqual([0, 1, 2, 3, 5]);
});

it('an unused spare server is ended after a while, and none is started when runs are far apart', () => {
  const { launched, spares } = pool();
  for (const pause of [100, 100, 60_000, 60_000, 60_000]) {
    spares.take('shop');
    vi.advanceTimersByTime(pause);
  }
  expect(launched.map(({ hasEnded }) => hasEnded)).toEqual([false, false, false, true, false, false]);
});
