import { expect, it } from 'vitest';
import { failure, gap, mergeClaims, met, missed, warning } from './claim.ts';
import type { Claim } from './claim.ts';

const inRuns = (...claims: Claim[]) =>
  mergeClaims(claims.map((each, firstSeed) => ({ ...each, runs: 1, firstSeed })));

it('counts the runs of a claim, and keeps the first one with the most occurrences', () => {
  const claims = [5, 9, 9, 7].map((times) => ({ kind: 'slow', text: '', times }));
  expect(inRuns(...claims)).toEqual([{ kind: 'slow', text: '', times: 9, runs: 4, firstSeed: 1 }]);
});

it('lets one run meet what others have missed, but not what one has shown for good', () => {
  const merged = inRuns(missed('it', 'a'), met('it'), missed('it', 'a'), gap('it', 'b'));
  expect(merged.filter(({ isMet }) => !isMet).map(({ text }) => text)).toEqual(['it, b']);
});

it.each([
  ['a failure', failure('it', 'b')],
  ['a warning', warning('it', 'b')],
])('shows %s in place of a gap, in any order of the runs', (_name, claim) => {
  const other = missed('it', 'a');
  expect(inRuns(other, claim, other)).toMatchObject([{ ...claim, runs: 1 }]);
  expect(inRuns(claim, other)).toMatchObject([claim]);
});

it('keeps each cause of a gap, so that accepting one does not accept the other', () => {
  const claims = ['a, such as x', 'b', 'a, such as y'].map((reason) => missed('it', reason));
  expect(inRuns(...claims)).toMatchObject([
    { id: 'unchecked it, a', runs: 2 },
    { id: 'unchecked it, b', runs: 1 },
  ]);
  expect(inRuns(...claims, met('it'))).toMatchObject([{ isMet: true }]);
});
