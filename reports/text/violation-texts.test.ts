import { describe, expect, it } from 'vitest';
import { violationTexts } from './violation-texts.ts';

describe('the texts of a violation', () => {
  it('use the standard format for durations', () => {
    const message = 'The cluster has not recovered 185000000 µs after the last fault.';
    expect(violationTexts({ message, expected: 'at most 3000 µs', seen: 'ctrl1, 12 times' })).toEqual({
      message: 'The cluster has not recovered 3 min 5 s after the last fault.',
      expected: 'at most 3 ms',
      seen: 'ctrl1, 12 times',
    });
  });

  it.each([
    [10_000_000, 10_002_000, '10 s', '10.002 s'],
    [90_000_000, 90_000_001, '1 min 30 s', '1 min 30.000001 s'],
    [3_000, 3_001, '3 ms', '3.001 ms'],
  ])('show all digits of %i and %i µs, which would otherwise look equal', (limit, took, expected, seen) => {
    const texts = { message: 'After 1234567 µs.', expected: `${limit} µs`, seen: `${took} µs` };
    expect(violationTexts(texts)).toEqual({ message: 'After 1.23 s.', expected, seen });
  });
});
