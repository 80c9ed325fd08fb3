import { expect, it } from 'vitest';
import { NotPlainError, checkPlain, plainCopy } from './plain-copy.ts';

it.each([NaN, 1n, new Date(0), new Map()])('tolerates %o if it has only moved', (v) => {
  const before = [{ v: 1 }, { v }];
  for (const after of [before.slice(1), [{ v }, 2], { list: before }, v])
    expect(checkPlain(after, before)).toBe(after);
});

it('refuses a value that is not JSON beside an inherited one, or in its place', () => {
  const before = [{ v: 1 }, { v: NaN }];
  for (const after of [[...before, NaN], [...before.slice(1), 2, NaN], [Infinity]])
    expect(() => checkPlain(after, before)).toThrow(NotPlainError);
});

it('notices a cycle before it has made many copies of its objects', () => {
  let copies = 0;
  const parent = {
    get size() {
      return (copies += 1);
    },
    children: [] as unknown[],
  };
  parent.children.push({ parent });
  expect(() => plainCopy({ parent }, Infinity)).toThrow(NotPlainError);
  expect(copies).toBeLessThan(5);
});
