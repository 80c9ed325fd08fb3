import { describe, expect, it } from 'vitest';
import { violationTexts } from './violation-texts.ts';

describe('what a property says of its violation', () => {
  it('has durations as everywhere', () => {
    const message = 'The cluster has not recovered 185000000 µs after the last fault.';
    expect(violationTexts({ message, expected: 'at most 3000 µs', seen: 'ctrl1, 12 times' })).toEqual({
      message: 'The cluster has not recovered 3 min 5 s after the last fault.',
      expected: 'at most 3 ms',
      seen: 'ctrl1, 12 times',
    });
  });

  it('stays exact where two durations would read alike', () => {
    const texts = { message: 'Too late.', expected: 'at most 10000000 µs', seen: '10000001 µs' };
    expect(violationTexts(texts)).toEqual(texts);
  });
});
