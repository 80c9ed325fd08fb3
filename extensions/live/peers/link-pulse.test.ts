import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { LinkPulse } from './link-pulse.ts';
import type { Beat } from './link-pulse.ts';

beforeEach(() => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'setImmediate', 'performance'] });
});
afterEach(() => {
  vi.useRealTimers();
});

/** Connects two ends. While `link.held` is an array, it collects what TCP would have to retransmit. */
function connection(latency: number) {
  const link = { held: null as (() => void)[] | null, stalls: 0 };
  const ends: LinkPulse[] = [0, 1].map(
    (own) =>
      new LinkPulse({
        send(beat: Beat) {
          const deliver = () => {
            ends[1 - own].onData();
            ends[1 - own].onBeat(beat);
          };
          if (link.held === null) setTimeout(deliver, latency);
          else link.held.push(deliver);
        },
        changed: () => (link.stalls += Number(!ends[own].isFlowing)),
      }),
  );
  for (const end of ends) end.start();
  vi.advanceTimersByTime(10_000);
  return { link, end: ends[0] };
}

it.each([1, 30, 200, 290, 800])('a connection with %i ms of latency never stalls', (latency) => {
  expect(connection(latency).link.stalls).toBe(0);
});

it.each([
  { latency: 1, stallMs: 1392 },
  { latency: 50, stallMs: 1000 },
  { latency: 200, stallMs: 550 },
  { latency: 800, stallMs: 1400 },
])('a silent connection with $latency ms of latency stalls after $stallMs ms', ({ latency, stallMs }) => {
  const { link, end } = connection(latency);
  link.held = [];
  while (end.isFlowing) vi.advanceTimersByTime(1);
  expect(performance.now() - end.heardAt).toBeCloseTo(stallMs, -1);
});

it('old data does not end a stall, but a round trip after it does', () => {
  const { link, end } = connection(100);
  const held: (() => void)[] = (link.held = []);
  vi.advanceTimersByTime(3_000);
  link.held = null;
  for (const deliver of held) deliver();
  expect({ isFlowing: end.isFlowing, isSilent: end.isSilent }).toEqual({ isFlowing: false, isSilent: false });
  vi.advanceTimersByTime(850);
  expect(end.isFlowing).toBe(true);
});

it('a connection is silent again if old data is all that follows a stall', () => {
  const { link, end } = connection(100);
  const held: (() => void)[] = (link.held = []);
  vi.advanceTimersByTime(3_000);
  for (const deliver of held.splice(0)) deliver();
  vi.advanceTimersByTime(1_500);
  expect(end.isSilent).toBe(true);
});
