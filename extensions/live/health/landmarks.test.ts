import { expect, it } from 'vitest';
import { Landmarks } from './landmarks.ts';
import { lacksCommitted } from './lost-commit.ts';

/** Returns a state whose committed log has entries of these terms after `baseIndex`. */
function stateOf(terms: readonly number[], baseIndex = 0) {
  const entries = terms.map((term) => ({ kind: 'noop', term }));
  const log = { baseIndex, baseTerm: 1, entries, length: entries.length };
  return { commit: baseIndex + entries.length, durable: { incarnation: 1, term: 2, log } };
}

const TERMS = [...Array.from({ length: 10 }, () => 1), 2, 2, 2, 2];
const indexesOf = ({ all }: Landmarks) => all.map(([index]) => index);

it.each(TERMS.map((_, at) => at))('the landmarks do not depend on a restart after entry %i', (at) => {
  const [before, after] = [new Landmarks(() => 0), new Landmarks(() => 0)];
  before.observe(stateOf(TERMS.slice(0, at)));
  after.reset(before.all);
  after.observe(stateOf(TERMS));
  expect(indexesOf(after)).toEqual([1, 2, 3, 5, 9, 10, 11, 12, 13]);
});

it("a follower takes over the landmarks of its leader's snapshot once it has installed that", () => {
  const [leader, follower] = [new Landmarks(() => 0), new Landmarks(() => 0)];
  leader.observe(stateOf(TERMS));
  follower.onOffer({ to: 1, term: 2, landmarks: leader.all }, stateOf([]));
  follower.observe(stateOf([]));
  expect(follower.all).toEqual([]);
  follower.observe(stateOf(TERMS.slice(7), 7));
  expect(follower.all).toEqual(leader.all);
});

const oneTerm = (term: number, length: number) => Array.from({ length }, () => term);
const shortTerms = (first: number, length: number) => Array.from({ length }, (_, at) => first + at);

/** Returns whether a member that has committed and discarded `own` refuses the snapshot of a log that continues `TERMS`. */
function refuses(own: readonly number[], leaders: readonly number[]): boolean {
  const [member, leader] = [new Landmarks(() => Infinity), new Landmarks(() => TERMS.length)];
  member.observe(stateOf([...TERMS, ...own]));
  leader.observe(stateOf([...TERMS, ...leaders]));
  const commit = TERMS.length + own.length;
  const log = { baseIndex: commit, baseTerm: own.at(-1), entries: [], length: 0 };
  const snapshot = { index: TERMS.length + leaders.length, term: leaders.at(-1) };
  const offer = { kind: 'snapshot', to: 1, term: 9_000, snapshot, landmarks: leader.all };
  return lacksCommitted(offer, { durable: { incarnation: 1, term: 0, log }, commit }, undefined, member.all);
}

it.each([
  ['the copies have had many elections since', oneTerm(2, 50), shortTerms(3, 1_500)],
  ['the member has had many', [...oneTerm(2, 4_200), ...shortTerms(5, 1_500)], [...oneTerm(3, 6_000), 8_000]],
  [
    'the snapshot ends in the first term of the copies',
    [...oneTerm(2, 4_200), ...shortTerms(5, 1_500)],
    oneTerm(3, 6_000),
  ],
])('a member refuses the snapshot of older copies although %s', (_, own, leaders) => {
  expect(refuses(own, leaders)).toBe(true);
});

it('a member that has missed many elections takes the snapshot', () => {
  const own = [...oneTerm(2, 50), ...shortTerms(3, 1_500)];
  expect(refuses(own, [...own, ...oneTerm(1_502, 70), ...shortTerms(2_000, 1_500)])).toBe(false);
});

it('a node keeps a fixed number of landmarks while all members keep up', () => {
  const landmarks = new Landmarks(() => Infinity);
  landmarks.observe(stateOf(shortTerms(1, 1_500)));
  expect(landmarks.all).toHaveLength(1_000);
});
