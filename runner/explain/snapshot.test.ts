import { expect, it } from 'vitest';
import { snapshotOf } from './snapshot.ts';

function objects() {
  const shared: { count: number; added?: true } = { count: 1 };
  return {
    list: [shared, 2] as unknown[],
    map: new Map<unknown, unknown>([
      [{ key: 1 }, shared],
      ['b', 2],
    ]),
    set: new Set<unknown>([shared, 'b']),
    words: new Int32Array([1, 2]),
    shared,
    get double() {
      return 2 * shared.count;
    },
  };
}

it('restores fields, items, entries and their order, as often as it is called', () => {
  const root = objects();
  const restore = snapshotOf(root);
  const listed = ({ map, set, ...rest }: typeof root) => ({ ...rest, map: [...map], set: [...set] });
  for (const count of [5, 6]) {
    Object.assign(root.shared, { count, added: true });
    Object.assign([...root.map.keys()][0] as object, { key: count });
    root.list.unshift(count);
    root.map.set(count, 0).delete('b');
    root.set.delete(root.shared);
    root.words[1] = count;
    root.list = [];
    restore();
    expect(listed(root)).toStrictEqual(listed(objects()));
  }
});

it('restores an object in place, so that a closure sees its old contents', () => {
  const counter = { count: 1, self: {} };
  counter.self = counter;
  const next = (): number => (counter.count += 1);
  const restore = snapshotOf({ counter });
  const first = next();
  restore();
  expect({ first, again: next() }).toEqual({ first: 2, again: 2 });
});

it('does not look into the constants', () => {
  const constant = { count: 1 };
  const restore = snapshotOf({ constant }, [constant]);
  constant.count = 2;
  restore();
  expect(constant.count).toBe(2);
});
