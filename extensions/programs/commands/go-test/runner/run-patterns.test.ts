import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { alternativesOf, patternFor } from './run-patterns.ts';

it.each([
  ['', [['', '']]],
  ['A|B', [['A|B', '']]],
  ['A/b/c', [['A', '/b/c']]],
  [
    '(A|B)/[/]|C',
    [
      ['(A|B)', '/[/]'],
      ['C', ''],
    ],
  ],
  ['A\\/b', [['A\\/b', '']]],
  ['[(]/x', [['[(]', '/x']]],
])('splits %j into tests and subtests', (pattern, parts) => {
  expect(alternativesOf(pattern)).toEqual(parts.map(([tests, subtests]) => ({ tests, subtests })));
});

it('loses no character of any pattern', async () => {
  const property = fc.property(fc.string({ unit: fc.constantFrom(...'a|/\\[]()\n') }), (pattern) => {
    expect(
      alternativesOf(pattern)
        .map(({ tests, subtests }) => tests + subtests)
        .join('|'),
    ).toBe(pattern);
  });
  await fc.assert(property, { seed: 1 });
});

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
