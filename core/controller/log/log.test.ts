import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { goDuration, leaderlessLine, printLogLine, timestamp } from './log-line.ts';

describe('durations in the log', () => {
  it.each([
    [0, '0s'],
    [7, '7µs'],
    [1500, '1.5ms'],
    [999_999, '999.999ms'],
    [10_497_482, '10.497482s'],
    [60_000_000, '1m0s'],
    [90_000_000, '1m30s'],
    [3_600_000_000, '1h0m0s'],
    [-2_000_000, '-2s'],
  ])('prints %i microseconds as Go does: %s', (duration, printed) => {
    expect(goDuration(duration)).toBe(printed);
  });
});

describe('timestamps', () => {
  it('match the calendar for any second in three centuries', async () => {
    await fc.assert(
      fc.property(fc.integer({ min: -2_000_000_000, max: 9_007_000_000 }), (seconds) => {
        const calendar = new Date(seconds * 1000).toISOString().replace('.000Z', 'Z');
        expect(timestamp(seconds * 1_000_000 + 999_999)).toBe(calendar);
      }),
      { seed: 1 },
    );
  });
});

describe('the leaderless warning (S4.2)', () => {
  it('is the line that OpenZiti documents', () => {
    expect(printLogLine(leaderlessLine('warning', 10_497_482), 10_497_482)).toBe(
      '[  10.497] WARNING raft: {timeSinceLeader=[10.497482s]} cluster running without leader for longer than configured threshold',
    );
  });

  it('is logged as CRITICAL after the second, longer threshold (S4.5)', () => {
    expect(printLogLine(leaderlessLine('critical', 300_000_001), 300_000_001)).toBe(
      '[ 300.000] CRITICAL raft: {timeSinceLeader=[5m0.000001s]} cluster running without leader for longer than configured threshold',
    );
  });
});
