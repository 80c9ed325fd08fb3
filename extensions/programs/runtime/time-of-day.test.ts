import { expect, it } from 'vitest';
import { timeOfDay } from './time-of-day.ts';

it('counts whole milliseconds from the date on which every run starts', () => {
  expect(new Date(timeOfDay({ clock: () => 1_234_999 }, 'app')).toISOString()).toBe(
    '2026-01-01T12:00:01.234Z',
  );
});
