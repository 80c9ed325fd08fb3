import { describe, expect, it } from 'vitest';
import { DuplicateTracker } from './duplicate-tracker.ts';
import type { LinkRecord } from './link-record.ts';
import { linkWith } from './testing/link-with.ts';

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

it.each([
  [0, 2, 'each once'],
  [0.5, 4, 'each twice at most'],
])('at a rate of %d, allows %i deliveries of two simultaneous messages', (duplicate, allowed, text) => {
  const [tracker, link] = [new DuplicateTracker(), linkWith([0, { duplicate }])];
  tracker.onSend(link, 7, -1);
  link.duplicate = 0;
  // The sample lasts for twice the longest delay and 100 ms.
  for (const now of [7, 100_046]) tracker.onSend(link, now, -1);
  for (let i = 0; i < allowed; i += 1) expect(tracker.onDeliver(link, 7)).toBeNull();
  expect(tracker.onDeliver(link, 8)).toBeNull();
  expect(tracker.onDeliver(link, 7)?.expected).toBe(`2 of 7 µs, ${text}`);
  tracker.onSend(link, 100_047, -1);
  expect(link.sample.sentAt).toBe(100_047);
});

it.each<[Partial<LinkRecord>, Partial<LinkRecord['sample']>, number, number]>([
  [{}, {}, 4, 14],
  [{}, {}, 5, 13],
  [{ cutAt: 5 }, {}, 4, 13],
  [{ cloggedAt: 5 }, {}, 4, 13],
  [{ cut: true }, {}, 4, 13],
  [{ clogged: true }, {}, 4, 13],
  [{}, { sends: 2 }, 4, 13],
  [{}, { seen: 0 }, 4, 13],
  [{}, { rate: 0 }, 4, 13],
])(
  'counts only a single, undisturbed message towards the rate: %j %j %i',
  (condition, sample, stoppedAt, counted) => {
    const tracker = new DuplicateTracker();
    const sampled = (changes = {}) =>
      Object.assign(linkWith(), { sample: { sentAt: 5, until: 6, sends: 1, seen: 1, rate: 1, ...changes } });
    for (let i = 1; i <= 13; i += 1) expect(tracker.onSend(sampled(), 9, -1) === null).toBe(i < 13);
    tracker.onSend(Object.assign(sampled(sample), condition), 9, stoppedAt);
    expect(tracker.checkRate()).toMatchObject({
      expected: `about ${counted} of ${counted} messages twice`,
      seen: '0',
    });
  },
);
