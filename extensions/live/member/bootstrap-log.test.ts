import { expect, it, onTestFinished, vi } from 'vitest';
import { BootstrapLog } from './bootstrap-log.ts';

function watched(goal: 'bootstrap' | 'join') {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const state = { goal: goal as typeof goal | null, connected: [] as string[], lines: [] as string[] };
  new BootstrapLog({
    name: 'a',
    voters: ['a', 'b', 'c'],
    waitsFor: () => state.goal,
    connected: () => state.connected,
    log: (line) => state.lines.push(line),
  }).start();
  return state;
}

it('a member whose cluster does not form says what that needs, and again only when its connections change', () => {
  const state = watched('bootstrap');
  vi.advanceTimersByTime(60_000);
  state.connected = ['c', 'b'];
  vi.advanceTimersByTime(60_000);
  expect(state.lines).toEqual([
    expect.stringMatching(
      /once a, b, c all run .* without the option join. It is connected to no other member$/,
    ),
    expect.stringMatching(/It is connected to b, c$/),
  ]);
});

it('a member that is not added says that its cluster needs a leader', () => {
  const state = watched('join');
  vi.advanceTimersByTime(60_000);
  expect(state.lines).toEqual([
    expect.stringContaining('a waits to join a cluster'),
    expect.stringContaining('once that has a leader'),
  ]);
});

it('a member whose cluster forms in time logs nothing, and keeps no timer', () => {
  const state = watched('bootstrap');
  vi.advanceTimersByTime(4_000);
  state.goal = null;
  vi.advanceTimersByTime(60_000);
  expect({ lines: state.lines, timers: vi.getTimerCount() }).toEqual({ lines: [], timers: 0 });
});
