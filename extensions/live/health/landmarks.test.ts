import { expect, it } from 'vitest';
import { Landmarks } from './landmarks.ts';

/** Returns a state whose committed log has entries of these terms after `baseIndex`. */
function stateOf(terms: readonly number[], baseIndex = 0) {
  const entries = terms.map((term) => ({ kind: 'noop', term }));
  const log = { baseIndex, baseTerm: 1, entries, length: entries.length };
  return { commit: baseIndex + entries.length, durable: { incarnation: 1, term: 2, log } };
}

const TERMS = [...Array.from({ length: 10 }, () => 1), 2, 2, 2, 2];
const indexesOf = ({ all }: Landmarks) => all.map(([index]) => index);

it.each(TERMS.map((_, at) => at))('the landmarks do not depend on a restart after entry %i', (at) => {
  const [before, after] = [new Landmarks(), new Landmarks()];
  before.observe(stateOf(TERMS.slice(0, at)));
  after.reset(before.all);
  after.observe(stateOf(TERMS));
  expect(indexesOf(after)).toEqual([1, 2, 3, 5, 9, 11, 12, 13]);
});

it("a follower takes over the landmarks of its leader's snapshot once it has installed that", () => {
  const [leader, follower] = [new Landmarks(), new Landmarks()];
  leader.observe(stateOf(TERMS));
  follower.onOffer({ to: 1, term: 2, landmarks: leader.all }, stateOf([]));
  follower.observe(stateOf([]));
  expect(follower.all).toEqual([]);
  follower.observe(stateOf(TERMS.slice(7), 7));
  expect(follower.all).toEqual(leader.all);
});
