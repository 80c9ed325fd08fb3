import { expect, it } from 'vitest';
import { patched } from '../../../testing/patch.ts';
import type { Patch } from '../../../testing/patch.ts';
import { follower, noop, preparedDisk, withEntries } from '../../testing/builders.ts';
import { Bench, imageOf } from '../../testing/checker-cases.ts';
import { checkSave } from './saved-images.ts';

const LONG = withEntries(preparedDisk(0), ...Array.from({ length: 400 }, () => noop(2)));

/** Lets ctrl1 compact its log up to 350, and returns the first index that the monitor still remembers. */
function firstAfterCompaction({ checkers }: Bench): number {
  const log = { baseIndex: 350, baseTerm: 2, entries: LONG.log.entries.slice(349), length: 51 };
  checkers.images[0] = LONG;
  checkSave(checkers, 0, patched(LONG, { log }));
  return checkers.committed.first;
}

it.each<[number, Patch]>([
  [2, {}],
  [300, { 'log.baseIndex': 300 }],
  [350, { 'log.baseIndex': 390 }],
  [350, { removed: true }],
  [350, { log: { baseIndex: 0, length: 0 } }],
])("keeps the committed log from index %d if a peer's disk has %j", (expected, variation) => {
  const bench = new Bench();
  bench.commit(401, follower(0, LONG));
  bench.checkers.images.splice(1, 2, undefined, patched(imageOf(2), variation));
  expect(firstAfterCompaction(bench)).toEqual(expected);
  expect(bench.lines).toEqual([]);
});

it('keeps the entries that a member may still acknowledge to a client', () => {
  const bench = new Bench();
  bench.commit(300, follower(0, LONG));
  bench.checkers.guarantees.onRequest(1, 1, { kind: 'open-session', tag: 1 });
  bench.commit(401, follower(0, LONG));
  bench.checkers.images.splice(1, 2, undefined, undefined);
  expect(firstAfterCompaction(bench)).toBe(300);
});
