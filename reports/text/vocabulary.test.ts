import { expect, it } from 'vitest';
import { vocabularyOf } from './vocabulary.ts';

const EIGHT = Object.fromEntries([...'abcdefgh'].map((name) => [name, 1]));

it.each<[unknown, string]>([
  [[1, 2], '2 items'],
  [null, 'nothing'],
  [false, 'false'],
  [{ kind: 'put', none: [], nested: {} }, 'put'],
  [{ kind: 'put', key: 'a', entries: [1, 2] }, 'put (key a, 2 entries)'],
  [{ result: 'x'.repeat(81) }, `result ${'x'.repeat(80)}…`],
  [EIGHT, 'a 1, b 1, c 1, d 1, e 1, f 1, g 1, h 1'],
  [{ ...EIGHT, i: 1 }, 'a 1, b 1, c 1, d 1, e 1, f 1, g 1, h 1, …'],
])('shows %j without a formatter as %j', (data, text) => {
  expect(vocabularyOf().payload(data)).toBe(text);
});

it.each(['isFault', 'isLoss', 'isNoticedLate', 'isRoutine', 'isAnswer', 'hasFailed'] as const)(
  'takes %s from the system, or else as false',
  (name) => {
    const own = vocabularyOf({ [name]: Boolean });
    expect(own[name]?.(1)).toBe(true);
    expect(own[name]?.(0)).toBe(false);
    expect(vocabularyOf()[name]?.(1)).toBe(false);
  },
);
