import { expect, it } from 'vitest';
import { clearestFailure } from './clearest-failure.ts';

it('prefers shrunk runs, then fewer faults and requests, then shorter runs, and then the first', () => {
  const sized = (faults: number, requests: number, virtualMs: number) => ({
    shrunk: { after: { faults, requests, virtualMs } },
  });
  const ranked = [sized(2, 0, 5), sized(1, 1, 6), sized(0, 3, 1), {}];
  for (const [i, first] of ranked.entries())
    for (const [j, second] of structuredClone(ranked).entries())
      expect(clearestFailure([first, second])).toBe(i <= j ? first : second);
});
