import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { KNOWN_BUGS } from './testing/known-bugs.ts';

it.each(KNOWN_BUGS)('each patch of $id fits exactly one place in the code', ({ system, patches = [] }) => {
  const counts = patches.map(
    ({ file, find }) => readFileSync(join(system, '..', file), 'utf8').split(find).length - 1,
  );
  expect(new Set(counts)).toEqual(new Set([1]));
});
