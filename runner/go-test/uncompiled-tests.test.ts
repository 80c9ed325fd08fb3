import { expect, it } from 'vitest';
import { patternFor } from './uncompiled-tests.ts';

it.each([
  ['', null, '^TestSum$'],
  ['Sum/big|Other', null, '^TestSum$/big'],
  ['Other', null, null],
  ['', 'Sum', null],
  ['', 'Sum/big', '^TestSum$'],
  ['(?P<name>Other)', '[[:upper:]]', '^TestSum$'],
])('with -run %j and -skip %j, selects TestSum by %j', (run, skip, expected) => {
  expect(patternFor('TestSum', { run, skip })).toBe(expected);
});
