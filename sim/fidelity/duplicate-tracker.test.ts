import { describe, expect, it } from 'vitest';
import { DuplicateTracker } from './duplicate-tracker.ts';
import type { LinkRecord } from './link-record.ts';

/** The tracker's verdict on `messages` messages of a link with that rate, of which the last `doubled` arrive twice. */
function verdict(rate: number, messages: number, doubled: number): string | null {
  const tracker = new DuplicateTracker();
  const sample = { sentAt: -1, until: 0, sends: 0, seen: 0, rate: 0 };
  const link = { sample, duplicate: rate, everMax: 0, cutAt: -1, cloggedAt: -1 } as LinkRecord;
  for (let i = 0; i < messages; i += 1) {
    const now = i * 1_000_000;
    tracker.onSend(link, now, -1);
    tracker.onDeliver(link, now);
    if (i >= messages - doubled) tracker.onDeliver(link, now);
  }
  // The next message ends the wait for the last one.
  return tracker.onSend(link, messages * 1_000_000, -1)?.message ?? null;
}

describe('the check of the duplication rate', () => {
  const IMPLAUSIBLE = 'The duplication rate is implausible.';

  it('accepts a count seven standard deviations above the mean if few duplicates are expected', () => {
    // Seven standard deviations above the mean of 4.2, but as likely as 1 in 10 million.
    expect(verdict(0.006151, 681, 19)).toBe(null);
    expect(verdict(0.006151, 681, 25)).toBe(IMPLAUSIBLE);
  });

  it('accepts little more than six standard deviations from the mean if many duplicates are expected', () => {
    // The mean is 2,000, and the standard deviation 40.
    expect([1740, 1760, 2240, 2260].map((doubled) => verdict(0.2, 10_000, doubled))).toEqual([
      IMPLAUSIBLE,
      null,
      null,
      IMPLAUSIBLE,
    ]);
  });
});
