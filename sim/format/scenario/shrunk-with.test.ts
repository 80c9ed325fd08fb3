import { expect, it } from 'vitest';
import { storedFailure } from './shrunk-with.ts';

it.each([
  [{ shrunkWith: { simulator: '1', property: 'p' } }, 'p'],
  [{ properties: ['p'] }, 'p'],
  [{ properties: ['p', 'q'] }, undefined],
  [{ name: 'a', properties: ['p'] }, undefined],
  [{ summary: 'no-loss as in chaos, seed 1: x' }, 'no-loss'],
  [{ summary: 'Just as in chaos, seed 1' }, undefined],
])('finds the violated property of %j', (keys, property) => {
  const failure = storedFailure({ name: 'a-shrunk', summary: '', ...keys });
  expect(failure).toEqual(
    property === undefined ? null : { property, simulator: 'shrunkWith' in keys ? '1' : null },
  );
});
