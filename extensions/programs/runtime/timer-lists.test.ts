import { expect, it } from 'vitest';
import { TimerLists } from './timer-lists.ts';

it('fires timers late, but never before an earlier one with the same delay', () => {
  const lateness = [700, 100, 100, 900];
  const lists = new TimerLists({ now: 50, random: { int: () => lateness.shift() } } as never);
  expect([5, 5, 4, 5].map((ms) => lists.nextDelay(ms))).toEqual([5700, 5700, 4100, 5900]);
});

it('records at most 256 delays of another runtime', () => {
  const lists = new TimerLists({} as never);
  for (let ms = 0; ms < 300; ms += 1) lists.record(ms);
  expect([...lists.delays]).toHaveLength(256);
});
