import { expect, it } from 'vitest';
import { LossTracker } from './loss-tracker.ts';
import { linkWith } from './testing/link-with.ts';

// 36 messages at 50 % have a mean of 18 and a variance of 9, so the limit is √(64 × 9 + 100) = 26 above the mean.
it('accepts losses up to the limit, and expects none on a cut link', () => {
  const losses = new LossTracker();
  const lossy = linkWith([0, { loss: 0.5 }]);
  for (let i = 0; i < 36; i += 1)
    for (const link of [lossy, linkWith([0, { loss: 0.5, cut: true }])]) losses.onSend(link);
  for (let i = 0; i < 44; i += 1) expect(losses.onLost(lossy)).toBeNull();
  expect(losses.onLost(lossy)).toMatchObject({ expected: 'about 18 of 72 messages lost', seen: '45' });
  expect(new LossTracker().onLost(linkWith())?.expected).toBe('no loss');
});
