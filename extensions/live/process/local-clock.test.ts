import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { LocalClock } from './local-clock.ts';

const HOUR = 3_600_000_000;
const noon = Date.parse('2026-12-21T12:00:00Z') * 1000;

let folder: string;
beforeEach(async () => {
  folder = await mkdtemp(join(tmpdir(), 'lockstep-clock-'));
});
afterEach(() => rm(folder, { recursive: true }));

it('follows the wall clock, and never goes back when the wall clock is set back between two starts', async () => {
  const path = join(folder, 'clock');
  let last = 0;
  for (const timeOfDay of [noon, noon + HOUR, noon - HOUR, noon - 2 * HOUR]) {
    const clock = await LocalClock.open(path, () => timeOfDay);
    const now = clock.now();
    expect(now).toBeGreaterThan(last);
    // Timestamps shown to people still follow the wall clock.
    expect(Math.abs(clock.epoch + now - timeOfDay)).toBeLessThan(HOUR / 60);
    last = clock.now();
    await clock.close();
  }
  expect(last).toBeGreaterThan(noon + HOUR);
  expect(last).toBeLessThan(noon + HOUR + HOUR / 60);
});

it('starts from the wall clock when its file is invalid', async () => {
  const path = join(folder, 'clock');
  await writeFile(path, 'nonsense');
  const clock = await LocalClock.open(path, () => noon);
  expect(clock.startedAt).toBe(noon);
  await clock.close();
});
