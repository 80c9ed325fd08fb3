import { expect, it } from 'vitest';
import type { DescribedEvent } from './described-event.ts';
import { differenceOf, isRelevantDivergence } from './nearest-pass.ts';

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

it.each([
  ['a step of the chain', step('a', 'receives vote'), [{ n: 1 }], true],
  ['a fault', step(null, 'FAULT crash a'), [{ n: 7 }], true],
  ['the only fault', step(null, 'FAULT crash a'), [{ n: 7, node: null, planned: 'crash a' }], false],
  [
    'one of two faults',
    step(null, 'FAULT crash a'),
    [7, 8].map((n) => ({ n, node: null, planned: 'crash a' })),
    true,
  ],
  ['a step outside the chain', step('a', 'receives hello'), [{ n: 7 }], false],
])('takes a divergence for relevant only on evidence (case: %s)', (_title, event, chain, expected) => {
  expect(isRelevantDivergence({ event, instead: step('b', 'saves') }, chain)).toBe(expected);
});
