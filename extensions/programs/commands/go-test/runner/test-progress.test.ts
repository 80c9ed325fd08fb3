import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { NO_PROGRESS } from '../../../../../runner/host/progress.ts';
import { TestProgress } from './test-progress.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

/** The lines that are printed while runs of some lengths, in seconds, go on side by side. */
async function linesOf(seconds: Readonly<Record<string, number>>): Promise<readonly string[]> {
  const lines: string[] = [];
  const status = (line: string): void => void lines.push(line);
  const progress = new TestProgress({ clock: () => Date.now(), progress: { ...NO_PROGRESS, status } });
  for (const [test, length] of Object.entries(seconds))
    void progress.watch({ test, activity: test }, () => new Promise((end) => setTimeout(end, length * 1000)));
  await vi.advanceTimersByTimeAsync(100_000);
  progress.end();
  return lines;
}

it('is silent about quick runs', async () => {
  expect(await linesOf({ TestA: 1, TestB: 19 })).toEqual([]);
});

it('names the oldest slow run until it ends, and says how to leave it out', async () => {
  expect(await linesOf({ TestA: 1, TestB: 30, TestC: 50 })).toEqual([
    expect.stringMatching(/^TestB has been running for 20 s\..* -skip '\^TestB\$'/),
    expect.stringMatching(/^TestC has been running for 40 s\./),
  ]);
});
