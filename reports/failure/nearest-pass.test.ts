import { expect, it } from 'vitest';
import type { DescribedEvent } from './described-event.ts';
import { differenceOf } from './nearest-pass.ts';

const step = (node: string | null, words: string, at = 1): DescribedEvent => ({
  n: 1,
  at,
  node,
  words,
  concerns: [],
  weight: 'turn',
});

it.each([
  ['only the time', step('a', 'receives x; saves'), step('a', 'receives x; saves', 2), null],
  [
    'the input',
    step('a', 'receives x; saves'),
    step('a', 'receives y'),
    { failing: 'receives x', passing: 'receives y' },
  ],
  [
    'an effect',
    step('a', 'receives x; sends y (lost)'),
    step('a', 'receives x; sends y'),
    { failing: 'sends y (lost)', passing: 'sends y' },
  ],
  [
    'the number of effects',
    step('a', 'receives x'),
    step('a', 'receives x; saves'),
    { failing: 'does nothing more', passing: 'saves' },
  ],
  ['a fault', step(null, 'FAULT crash a'), step('b', 'timer t fires'), { failing: 'crash a', passing: null }],
])(
  "names the first difference between a failing and a passing run's step (case: %s)",
  (_title, event, instead, expected) => {
    expect(differenceOf({ event, instead })).toEqual(expected);
  },
);
