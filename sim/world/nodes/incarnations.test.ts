import { expect, it } from 'vitest';
import { streams } from '../../primitives/random/streams.ts';
import { incarnations } from './incarnations.ts';

it('stays unique and positive beyond the range of small integers', () => {
  const incarnationOf = incarnations(streams(1));
  const all = Array.from({ length: 66_000 }, (_, at) => incarnationOf(at + 1));
  expect(new Set(all).size).toBe(all.length);
  expect(
    all.findIndex(
      (each, at) => each <= 0 || each % 2 ** 16 !== (at + 1) % 2 ** 16 || each < 2 ** 30 !== at < 65_535,
    ),
  ).toBe(-1);
});
