import { expect, it } from 'vitest';
import { admit } from './admit.ts';
import type { Rules } from './testing/model.ts';
import { releasedRules } from './testing/released-rules.ts';
import { search } from './testing/search.ts';

it('no sequence of stops, starts and two other actions of an operator breaks a rule of admission', () => {
  const { states, violations } = search(admit, 2);
  expect(violations).toEqual({});
  expect(states).toBeGreaterThan(50_000);
});

it('the search finds the faults of the rules of release 0.4.0 within six actions', () => {
  expect(Object.keys(search(releasedRules, 2, 6).violations)).toEqual(
    expect.arrayContaining([
      'a recovery stops a serving cluster that it has not named',
      'a recovery begins to serve beside a rival',
    ]),
  );
});

it('the search finds a lost write if members ignore what they have acknowledged', () => {
  const forgetful: Rules = (own, peer, facts) =>
    admit(own, { ...peer, standing: { ...peer.standing, acknowledged: [] } }, facts);
  expect(search(forgetful, 1).violations).toHaveProperty(['an older copy votes, and a write is lost']);
});

it('the search finds a wrong join if a blank node ignores its settings', () => {
  const trusting: Rules = (own, peer, facts) => admit(own, peer, { ...facts, listing: undefined });
  expect(search(trusting, 2, 6).violations).toHaveProperty([
    'a blank node joins a cluster that its settings do not mean',
  ]);
});
