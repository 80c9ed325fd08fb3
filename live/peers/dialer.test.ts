import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { Dialer } from './dialer.ts';

const MINUTE_MS = 60_000;

let dialer: Dialer;
const dialed = new Set<string>();

beforeEach(() => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'setInterval', 'clearInterval'] });
  dialer = new Dialer(
    'tls:own:1',
    () => false,
    ({ host }) => {
      dialed.add(host);
      return Promise.resolve(false);
    },
  );
});
afterEach(() => {
  dialer.stop();
  vi.useRealTimers();
});

async function dialedAfter(minutes: number) {
  await vi.advanceTimersByTimeAsync(minutes * MINUTE_MS);
  dialed.clear();
  await vi.advanceTimersByTimeAsync(10_000);
  return [...dialed];
}

it('dials a member throughout a long partition, and gives up on another node', async () => {
  dialer.keep(() => ['tls:member:1']);
  dialer.add('tls:other:1');
  expect(await dialedAfter(15)).toEqual(['member']);
});

it('follows a change of the members', async () => {
  let members = ['tls:removed:1'];
  dialer.keep(() => members);
  members = ['tls:added:1'];
  expect(await dialedAfter(15)).toEqual(['added']);
});
