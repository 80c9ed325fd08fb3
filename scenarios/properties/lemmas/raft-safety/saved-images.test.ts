import { expect, it } from 'vitest';
import { patched } from '../../../testing/patch.ts';
import type { Patch } from '../../../testing/patch.ts';
import { follower, noop, preparedDisk, withEntries } from '../../testing/builders.ts';
import { Bench, imageOf } from '../../testing/checker-cases.ts';
import { SavedImages } from './saved-images.ts';

it.each<[number, Patch]>([
  [2, {}],
  [300, { 'log.baseIndex': 300 }],
  [350, { 'log.baseIndex': 390 }],
  [350, { removed: true }],
  [350, { log: { baseIndex: 0, length: 0 } }],
])("keeps the committed log from index %d if a peer's disk has %j", (expected, variation) => {
  const bench = new Bench();
  const { checkers } = bench;
  const long = withEntries(preparedDisk(0), ...Array.from({ length: 400 }, () => noop(2)));
  bench.commit(401, follower(0, long));
  checkers.safety.images.splice(1, 2, undefined, patched(imageOf(2), variation));
  new SavedImages(checkers).onSave(
    0,
    long,
    patched(long, { log: { baseIndex: 350, baseTerm: 2, entries: long.log.entries.slice(349), length: 51 } }),
  );
  expect(checkers.committed.first).toEqual(expected);
  expect(bench.lines).toEqual([]);
});
