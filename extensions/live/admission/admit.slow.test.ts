import { expect, it } from 'vitest';
import { admit } from './admit.ts';
import { releasedRules } from './testing/released-rules.ts';
import { search } from './testing/search.ts';

it('no sequence of stops, starts and two other actions of an operator breaks a rule of admission', () => {
  const { states, violations } = search(admit, 2);
  expect(violations).toEqual({});
  expect(states).toBeGreaterThan(50_000);
});

it('the search finds the faults of the rules of release 0.3.0 within six actions', () => {
  expect(Object.keys(search(releasedRules, 2, 6).violations)).toEqual(
    expect.arrayContaining([
      'an older copy votes, and a write is lost',
      'a leftover member stops several founders',
      'a leftover recovery stops a new cluster',
      'a wrong recovery stops the right one',
    ]),
  );
});
