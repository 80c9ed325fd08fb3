import { expect, it } from 'vitest';
import { acceptingNew } from './factory-functions.ts';
import { descriptorLike, withDetailsOf } from './function-details.ts';

it("copies the names, lengths and enumerability of Node's functions and methods", () => {
  class Real {
    method(_one: unknown): void {}
    hidden(): void {}
  }
  class Own {
    method(): void {}
    hidden(): void {}
    extra(): void {}
  }
  Object.defineProperty(Real.prototype, 'method', { enumerable: true });
  const real = { Type: Real, promises: { max: Math.max }, anonymous: [(_one: unknown) => 0][0], value: null };
  const own = { Type: Own, promises: { max: () => 0 }, anonymous: () => 0, value: () => 0, extra: 1 };
  withDetailsOf(Object.defineProperty(real, 'Type', { enumerable: false }), own);
  const functions = [Own, Reflect.get(Own.prototype, 'method'), own.promises.max, own.anonymous, own.value];
  expect(functions.map(({ name, length }) => `${name}/${length}`)).toEqual([
    'Real/0',
    'method/1',
    'max/2',
    'anonymous/1',
    'value/0',
  ]);
  expect(Object.keys(own)).toEqual(['promises', 'anonymous', 'value', 'extra']);
  expect(Object.keys(Own.prototype)).toEqual(['method']);
  expect(withDetailsOf(null, own)).toEqual(own);
  expect(withDetailsOf(real, null)).toBeNull();
});

it('imitates a lazy property by a value, unless it must stay replaceable', () => {
  const real = Object.defineProperty({}, 'lazy', { get: () => 0, set: () => undefined, enumerable: true });
  expect(descriptorLike(real, 'missing', 1)).toEqual({
    value: 1,
    writable: true,
    enumerable: false,
    configurable: true,
  });
  expect(descriptorLike(real, 'lazy', 1)).toEqual({
    value: 1,
    writable: true,
    enumerable: true,
    configurable: false,
  });
  const accessor = descriptorLike(real, 'lazy', 1, true);
  expect(accessor.get?.()).toBe(1);
  expect(accessor.set?.(2)).toBeUndefined();
  expect(accessor.get?.()).toBe(2);
});

it('wraps only a factory that accepts `new` in Node, but not in the simulation', () => {
  const arrow = (): object => ({});
  const names = ['createServer', 'get', 'create', 'created', 'forget', 'getter'];
  expect(names.filter((name) => acceptingNew(name, Object, arrow) !== arrow)).toEqual([
    'createServer',
    'get',
  ]);
  for (const [real, own] of [
    [arrow, arrow],
    [undefined, arrow],
    [Object, Array],
    [Object, 1],
  ])
    expect(acceptingNew('get', real, own)).toBe(own);
});
