import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { volumeWith, writing } from './testing/volumes.ts';
import { Timeline } from './timeline.ts';
import { bytesAt } from './volume.ts';
import type { Change, Volume } from './volume.ts';

/** The root, two files, and an inode that does not exist. */
const node = fc.constantFrom(1, 2, 2, 2, 3, 99);
const entry = fc.record({ folder: fc.constantFrom(1, 1, 1, 1, 2, 99), name: fc.constantFrom('a', 'b', 'c') });
const change: fc.Arbitrary<Change> = fc.oneof(
  fc.tuple(node, fc.nat(8), fc.constantFrom('x', 'yzw')).map((given) => writing(...given)),
  fc.record({ kind: fc.constant('truncate'), node, size: fc.nat(12) }),
  fc.record({ kind: fc.constant('attributes'), node, mode: fc.nat(7), accessed: fc.nat(7) }),
  fc.record({ kind: fc.constant('rename'), from: entry, to: entry }),
  entry.map((at) => ({ kind: 'unlink', ...at }) as const),
  entry.map((at) => ({ kind: 'link', node: 2, ...at }) as const),
);

const contentsOf = (volume: Volume): object[] =>
  [...volume.nodes.values()].map((each) => ({
    ...each,
    links: volume.linkCountOf(each.id),
    ...(each.kind === 'file' && { data: String(bytesAt(each)) }),
    ...(each.kind === 'folder' && { entries: Object.fromEntries(each.entries) }),
  }));

it('shows a call exactly the changes up to its time', async () => {
  const property = fc.property(fc.array(change, { minLength: 5, maxLength: 5 }), (changes) => {
    const volume = volumeWith({ a: 'first', b: 'second' });
    const [model, timeline] = [volume.copy(), new Timeline()];
    changes.forEach((each, at) =>
      timeline.change(volume, { change: each, at: at + 1, now: at + 1, by: `node ${at}` }),
    );
    for (const [time, next] of changes.entries()) {
      const seen = timeline.callAt(volume, time, time - 1, () => [timeline.unseen, contentsOf(volume)]);
      expect(seen).toEqual([`node ${time}`, contentsOf(model)]);
      model.apply(next, time + 1);
    }
    expect(timeline.unseen).toBeNull();
    expect(contentsOf(volume)).toEqual(contentsOf(model));
    expect([1, 4, 5].map((time) => timeline.waitAt(time))).toEqual([3, 0, 0]);
  });
  await fc.assert(property, { seed: 1, numRuns: 60 });
});

it('keeps the inode of a hidden file, and orders a late change after the earlier ones', () => {
  const [volume, timeline] = [volumeWith({}), new Timeline()];
  const creates = { kind: 'file', mode: 0 } as const;
  timeline.change(volume, {
    change: { kind: 'link', folder: 1, name: 'a', node: 2, creates },
    at: 10,
    now: 0,
    by: 'ann',
  });
  const inode = volume.nodes.get(2);
  timeline.change(volume, { change: writing(2, 0, 'x'), at: 5, now: 0, by: 'bob' });
  expect(timeline.callAt(volume, 7, 0, () => volume.root.entries.size)).toBe(0);
  expect(volume.nodes.get(2)).toBe(inode);
  // A change that all programs have reached is never hidden again.
  expect(timeline.callAt(volume, 7, 10, () => volume.root.entries.size)).toBe(1);
});
