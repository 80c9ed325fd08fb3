import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { DeepFreeze } from './deep-freeze.ts';
import { withWatchedReads } from './watched-reads.ts';

it('the view of a frozen value has the same content, and reports each read with its path', async () => {
  const property = fc.property(fc.json(), (text) => {
    const root = new DeepFreeze().of({ value: JSON.parse(text) as unknown });
    let reads = 0;
    const view = withWatchedReads(root, (path, value) => {
      reads += 1;
      expect(path.reduce<unknown>((part, key) => Reflect.get(part as object, key), root)).toBe(value);
    });
    expect(JSON.stringify(view)).toBe(JSON.stringify(root));
    expect(reads).toBeGreaterThan(0);
  });
  await fc.assert(property, { seed: 1 });
});

it('keeps identities, leaves instances of classes alone, and protects the original', () => {
  const list = [1];
  const view = withWatchedReads({ a: list, b: list, map: new Map([[1, 2]]) }, () => undefined);
  view.a.push(2);
  expect(view.a).toBe(view.b);
  expect(view.map.get(1)).toBe(2);
  expect(list).toEqual([1]);
});
