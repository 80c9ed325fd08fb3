import { describe, expect, it } from 'vitest';
import { sampleViolation } from '../testing/sample.ts';
import { FailureList } from './failure-list.ts';
import type { CampaignFailure } from './failure-list.ts';

const failure = (seed: number, message: string, property = 'one-leader-per-term'): CampaignFailure => ({
  seed,
  violation: { ...sampleViolation, property, message },
  events: 1,
  faults: 1,
  skipped: 0,
  files: {},
});

describe('the failures of a campaign', () => {
  it('are of the same kind if they differ only in names and numbers', () => {
    const list = new FailureList();
    list.add(failure(1, 'Term 7 has two leaders: ctrl1 and ctrl3.'));
    list.add(failure(4, 'Term 12 has two leaders: ctrl2 and ctrl5.'));
    list.add(failure(5, 'Term 12 has no leader at all.'));
    list.add(failure(9, 'Term 7 has two leaders: ctrl1 and ctrl3.', 'leader-belief'));
    expect(list.kinds().map(({ property, failures, first }) => [property, failures, first.seed])).toEqual([
      ['one-leader-per-term', 2, 1],
      ['one-leader-per-term', 1, 5],
      ['leader-belief', 1, 9],
    ]);
    expect(list.count).toBe(4);
    expect(list.of('one-leader-per-term')).toBe(3);
    expect(list.kindsOf('one-leader-per-term')).toBe(2);
    expect(list.isNew(failure(1, 'Term 99 has two leaders: ctrl8 and ctrl9.').violation)).toBe(false);
    expect(list.isNew(failure(1, 'Term 99 has three leaders.').violation)).toBe(true);
  });

  it('are all counted, but stored only up to a limit', () => {
    const list = new FailureList();
    for (let seed = 1; seed <= 10_005; seed++) {
      const word = [...String(seed)].map((digit) => 'abcdefghij'[Number(digit)]).join('');
      list.add(failure(seed, word));
    }
    expect(list.count).toBe(10_005);
    expect(list.all()).toHaveLength(10_000);
    expect(list.kinds()).toHaveLength(1_000);
    expect(list.all().at(-1)?.seed).toBe(10_000);
  });
});

it.each([
  [998, 1],
  [999, undefined],
])('merges failures that were only counted, beside %i other kinds', (length, ofNewKind) => {
  const [list, next] = [new FailureList(), new FailureList()];
  for (let n = 0; n < length; n++) list.add(failure(n, '', `p${String.fromCodePoint(0x4e00 + n)}`));
  list.add(failure(1, '', 'old'));
  for (const property of ['old', 'old', 'old', 'new']) next.add(failure(2, '', property));
  list.append({ ...next.state(), kept: next.all().slice(0, 1) }, (each) => each);
  const ofKind = (id: string) => list.kinds().find(({ property }) => property === id)?.failures;
  expect(list.count).toBe(length + 5);
  expect(list.of('old')).toBe(4);
  expect(ofKind('old')).toBe(4);
  expect(ofKind('new')).toEqual(ofNewKind);
});
