import { expect, it } from 'vitest';
import { DeepFreeze, isFrozenWrite } from './deep-freeze.ts';

it('freezes everything that a value reaches, except for typed arrays and value objects', () => {
  const [key, value, item] = [{ equals: 1 }, { hashCode: String }, { equals: 1, hashCode: 1 }];
  const skipped = [new Uint8Array(1), { equals: String, hashCode: String }];
  const root: unknown[] = [
    null,
    { map: new Map([[key, value]]) },
    new Set([item]),
    Object.freeze(new Set()),
    skipped,
  ];
  root.push(root);
  new DeepFreeze().of(root);
  expect([root, key, value, item, ...skipped].map(Object.isFrozen)).toEqual([
    true,
    true,
    true,
    true,
    false,
    false,
  ]);
});

it('freezes the items in which a list differs from an earlier one', () => {
  const freeze = new DeepFreeze();
  const log = freeze.of(Array.from({ length: 50 }, () => ({})));
  expect(freeze.of([...log.with(20, {}), {}]).every(Object.isFrozen)).toBe(true);
});

it('makes the mutators of a collection throw, and adds no others', () => {
  const { map, set } = new DeepFreeze().of({ map: new Map(), set: new Set() });
  expect(() => map.set(1, 1)).toThrow('Cannot change a Map');
  expect(() => set.clear()).toThrow('Cannot change a Set');
  expect('add' in map).toBe(false);
});

it.each(['Cannot add property x', 'Cannot change a Set'])(
  'recognizes "%s" only at the start of a TypeError',
  (message) => {
    expect(
      [new TypeError(message), new Error(message), new TypeError(`x: ${message}`)].map(isFrozenWrite),
    ).toEqual([true, false, false]);
  },
);
