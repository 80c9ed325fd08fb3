import { expect, it } from 'vitest';
import { contexts, newContext } from './context.ts';
import { useStub } from './stubs.ts';

it('gives each copy what its original got, and keeps the rest of a queue for the tests', () => {
  const queue = ['a', 'b', 'c', 'd'];
  const serve = (line: string, isCopy: boolean, uses: number): unknown[] =>
    contexts.run(newContext(1, isCopy, line), () =>
      Array.from({ length: uses }, () => useStub(queue, () => queue.shift())),
    );
  expect(serve('POST /pay', false, 2)).toEqual(['a', 'b']);
  expect(serve('POST /refund', false, 1)).toEqual(['c']);
  expect(serve('POST /pay', true, 2)).toEqual(['a', 'b']);
  expect(serve('POST /pay', true, 1)).toEqual(['a']);
  expect(useStub(queue, () => queue.shift())).toBe('d');
});
