import { expect, it } from 'vitest';
import { NO_ATTENTION, attentionOf, mergeAttention } from './attention-tally.ts';

it('adds no field for a run without warnings', () => {
  expect(mergeAttention(NO_ATTENTION, attentionOf(1))).toStrictEqual(NO_ATTENTION);
});

it('counts the runs, and keeps the first of the worst examples', () => {
  const runs = [5, 9, 9, 7].map((length, seed) =>
    attentionOf(seed, { outage: { length }, recovery: { length } }),
  );
  expect(runs.reduce(mergeAttention)).toEqual({
    ...NO_ATTENTION,
    outages: { runs: 4, longest: { length: 9 }, seed: 1 },
    recovery: { length: 9, seed: 1 },
  });
});

it.each(['abcc', 'bcac', 'ccba'])('sorts the kinds %s by frequency and then by name', (names) => {
  const { refused, nonMembers } = [...names]
    .map((name, seed) =>
      attentionOf(seed, {
        refused: [{ verb: 'join', code: name, times: 2 }],
        nonMembers: [{ status: name, nodes: 3 }],
      }),
    )
    .reduce(mergeAttention);
  expect(refused.map(({ code, times }) => code + times)).toEqual(['c4', 'a2', 'b2']);
  expect(nonMembers.map(({ status, nodes }) => status + nodes)).toEqual(['c6', 'a3', 'b3']);
});
