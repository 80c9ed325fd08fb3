import { afterEach, expect, it, vi } from 'vitest';
import { withMockFiles } from '../testing/mock-files.ts';
import { watchForIdleness } from './idle-processes.ts';

afterEach(() => void vi.useRealTimers());

/** The text of `/proc/PID/stat`, as proc(5) describes it. */
const stat = (state: string, group: number, user = 0, system = 0) =>
  `10 (a) b) ${state} 1 ${group} 0 0 0 0 0 0 0 0 ${user} ${system} 0`;

it.each([
  ['sleeps', 'S', 0, 0, [2, 3, 5]],
  ['only fires timers', 'S', 2, 1, [2, 3, 5]],
  ['computes', 'S', 2, 2, []],
  ['waits for a CPU', 'R', 0, 0, []],
  ['waits for the disk', 'D', 0, 0, []],
])('decides whether a group is idle if one of its processes %s', (_name, state, user, system, expected) => {
  vi.useFakeTimers();
  const idleAt: number[] = [];
  const watch = watchForIdleness(
    7,
    () => 2000,
    () => idleAt.push(performance.now() / 1000),
  );
  for (let second = 1; second <= 6; second += 1) {
    const files = {
      '/proc/10/stat': stat(state, 7, user * second, system * second),
      '/proc/11/stat': stat('S', 7),
      '/proc/12/stat': stat('R', 8),
      '/proc/13/exited': '',
      '/proc/1x1/stat': stat('R', 7),
    };
    withMockFiles(files, () => vi.advanceTimersByTime(1000));
    if (second === 3) watch.touch();
    if (second === 5) watch.stop();
  }
  expect(idleAt).toEqual(expected);
});
