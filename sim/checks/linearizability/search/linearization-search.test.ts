import { expect, it } from 'vitest';
import { register } from '../models/register.ts';
import { LinearizationSearch } from './linearization-search.ts';
import { Timeline } from './timeline.ts';

it('resumes correctly when the number of pending operations has grown', () => {
  const timeline = new Timeline(register);
  const search = new LinearizationSearch(register, timeline);
  const writeNext = (first: number, count: number): void => {
    for (let value = first; value < first + count; value += 1) timeline.invoke({ kind: 'write', value });
  };
  const reads = (value: number): boolean | null => {
    timeline.complete(timeline.invoke({ kind: 'read' }), value);
    return search.run({ left: 10_000 });
  };
  writeNext(0, 30);
  expect(reads(29)).toBe(true);
  writeNext(30, 100);
  // The earlier operations are still pending, and each can take effect once.
  expect([64, 0, 100].map(reads)).toEqual([true, true, true]);
  expect(reads(29)).toBe(false);
});
