import { PassThrough } from 'node:stream';
import { describe, expect, it, vi } from 'vitest';
import type { WorkPlan } from '../../runner/host/progress.ts';
import { shareDone, workStatus } from '../../runner/host/work-status.ts';
import type { CommandHost } from '../command-host.ts';
import { Sandbox } from '../testing/sandbox.ts';
import { workProgress } from './progress.ts';

const plan: WorkPlan = { total: 10, forMs: null, what: 'runs', atMost: false };
const request = { json: false, quiet: false };

/** A terminal that remembers what was written to it. */
function terminal(columns = 100): { host: CommandHost; written: () => string } {
  const stream = Object.assign(new PassThrough(), { isTTY: true, columns });
  const sandbox = new Sandbox();
  sandbox.remove();
  const plain = sandbox.host();
  const stderr = { isTerminal: true, stream, write: (text: string) => stream.write(text) };
  return {
    host: { ...plain, stderr: { ...stderr, write: (text) => void stream.write(text) } },
    written: () => (stream.read(stream.readableLength) as Buffer | null)?.toString() ?? '',
  };
}

describe('the progress of a campaign', () => {
  it('shows the completed runs, the rate, the failures and the time left on a terminal', () => {
    const { host, written } = terminal();
    const progress = workProgress(plan, request, host);
    progress.update({ done: 5, failures: 1, elapsedMs: 10_000 });
    progress.end();
    progress.end();
    expect(written()).toContain('5 of 10 runs, 0.50/s, 1 failure, 10 s left');
  });

  it('prints a line every 30 seconds without a terminal, but not with --json', () => {
    const sandbox = new Sandbox();
    sandbox.remove();
    const told: string[] = [];
    let now = 0;
    const stderr = { isTerminal: false, stream: null, write: (text: string) => void told.push(text) };
    const host = { ...sandbox.host(), clock: () => now, stderr };
    for (const json of [false, true]) {
      const progress = workProgress(plan, { ...request, json }, host);
      for (const done of [1, 2, 3, 4, 5]) {
        now += 10_000;
        progress.update({ done, failures: 1, elapsedMs: done * 10_000 });
      }
      progress.end();
    }
    expect(told).toEqual(['3 of 10 runs, 0.10/s, 1 failure, 1 min 10 s left\n']);
  });

  it.each([40, 60, 80, 120])('fits into %i columns, and has the time left from the beginning', (columns) => {
    const { host, written } = terminal(columns);
    const progress = workProgress({ ...plan, forMs: 90_000 }, request, host);
    const failuresBy = [['leader-returns', 12_345] as const];
    progress.update({ done: 5, failures: 12_345, elapsedMs: 45_000, virtualMs: 7_200_000, failuresBy });
    progress.end();
    // Each line is drawn from the left edge on; escapes move the cursor and clear what was there.
    const escapes = new RegExp(`${String.fromCharCode(27)}\\[[\\d;?]*[A-Za-z]`, 'g');
    const lines = written()
      .split(escapes)
      .filter((line) => line.includes('░'));
    expect(lines[0]).toContain('1 min 30 s left');
    expect(lines.at(-1)).toContain('45 s left');
    for (const line of lines) expect(line.length).toBeLessThan(columns);
  });

  it('counts the time left down while a run takes long', () => {
    vi.useFakeTimers();
    const { host, written } = terminal();
    const progress = workProgress(plan, request, { ...host, clock: () => Date.now() });
    progress.update({ done: 5, failures: 0, elapsedMs: 60_000 });
    vi.advanceTimersByTime(20_000);
    progress.end();
    vi.useRealTimers();
    expect(written()).toMatch(/1 min left[^]* 40 s left/);
  });

  it('is silent in a pipe, with --quiet, and on a dumb terminal', () => {
    const { host, written } = terminal();
    const pipe = { ...host, stderr: { ...host.stderr, isTerminal: false } };
    const dumb = { ...host, environment: { TERM: 'dumb' } };
    for (const [asked, where] of [
      [request, pipe],
      [{ ...request, quiet: true }, host],
      [request, dumb],
    ] as const) {
      const progress = workProgress(plan, asked, where);
      progress.update({ done: 5, failures: 0, elapsedMs: 1 });
      progress.end();
    }
    expect(written()).toBe('');
  });
});

describe('the completed fraction', () => {
  it('is based on seeds, on time, or on whichever limit is reached first', () => {
    expect(shareDone({ done: 5, elapsedMs: 1, total: 10, forMs: null })).toBe(0.5);
    expect(shareDone({ done: 5, elapsedMs: 15_000, total: null, forMs: 60_000 })).toBe(0.25);
    expect(shareDone({ done: 5, elapsedMs: 59_000, total: 10, forMs: 60_000 })).toBeCloseTo(0.983, 3);
    expect(shareDone({ done: 5, elapsedMs: 99_000, total: null, forMs: 60_000 })).toBe(1);
  });
});

describe('the status line', () => {
  const runs = { what: 'runs', atMost: false };

  it('uses singular and plural correctly, and omits the time left while it is unknown', () => {
    expect(workStatus({ done: 0, failures: 0, elapsedMs: 0 }, 0, { ...runs, total: null })).toBe(
      '0 runs, 0/s, no failures',
    );
    expect(workStatus({ done: 2, failures: 3, elapsedMs: 1_000 }, 0.5, { ...runs, total: 4 })).toBe(
      '2 of 4 runs, 2.00/s, 3 failures, 1 s left',
    );
  });

  it('shows the number of workers', () => {
    const work = { done: 2, failures: 0, elapsedMs: 1_000, workers: 4 };
    expect(workStatus(work, 0.5, { ...runs, total: 4 })).toBe(
      '2 of 4 runs, 2.00/s, 4 workers, no failures, 1 s left',
    );
  });

  it("shows a campaign's virtual time, failed properties and coverage", () => {
    const work = {
      done: 20,
      failures: 4,
      elapsedMs: 10_000,
      virtualMs: 7_200_000,
      failuresBy: [
        ['log-matching', 2],
        ['recovers', 1],
        ['answered', 1],
      ],
      statesSeen: { states: 23, seen: 17 },
    } as const;
    expect(workStatus(work, 0.2, { ...runs, total: 100 })).toBe(
      '20 of 100 runs, 2.00/s, 2 h of virtual time, 4 failures (log-matching 2, recovers 1, 1 more), 17 of 23 situations of interest reached, 40 s left',
    );
  });

  it('omits the least important parts if there is no room', () => {
    const work = {
      done: 20,
      failures: 4,
      elapsedMs: 10_000,
      virtualMs: 7_200_000,
      failuresBy: [['recovers', 4]],
    } as const;
    const within = (width: number): string =>
      workStatus(work, 0.2, { ...runs, total: 100, atMost: true }, width);
    expect(within(72)).toBe('20 of 100 runs, 2.00/s, 4 failures (recovers 4), at most 40 s left');
    expect(within(50)).toBe('20 of 100 runs, 4 failures, at most 40 s left');
    expect(within(42)).toBe('20 of 100 runs, at most 40 s left');
    expect(within(20)).toBe('at most 40 s left');
    expect(within(10)).toBe('40 s left');
  });

  it('says "at most" for the time left if the work may end early', () => {
    const words = { ...runs, total: 100, atMost: true };
    expect(workStatus({ done: 20, failures: 0, elapsedMs: 10_000 }, 0.2, words)).toBe(
      '20 of 100 runs, 2.00/s, no failures, at most 40 s left',
    );
  });
});
