import { expect, it } from 'vitest';
import { isMap, isPlainObject, isSet } from './any-realm.ts';

import { runInNewContext } from 'node:vm';

it('classifies the objects of another realm', () => {
  const values = runInNewContext(
    '[{}, Object.create(null), new Map, new Set, Object.create(Object.create(null)), Object.create({ isPrototypeOf: 1 })]',
  ) as object[];
  expect(
    [isPlainObject, isMap, isSet].map((is) => values.flatMap((value, at) => (is(value) ? [at] : [])).join()),
  ).toEqual(['0,1', '2', '3']);
});
