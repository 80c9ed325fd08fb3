import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { locate, locatorOf } from './locators.ts';

const TEXT = "const ann = { password: 'open-sesame' };\nconst url = 'http://shop/orders';";
const LOCATOR = locatorOf('open-sesame', TEXT);

it.each([
  ['another password is added', `const bob = { password: 'shut-sesame' };\n${TEXT}`, [], 'open-sesame'],
  ['its quotes change', 'const password = "open-sesame";', [], 'open-sesame'],
  ['only its short digest is left to go by', 'const word = "open-sesame";', [], undefined],
  ['it moves to another file', '', ['nothing here', TEXT], 'open-sesame'],
  ['another password is left', "login({ password: 'wrong-password' })", [], undefined],
  ['a variable takes its place', 'const ann = { password: `${process.env.WORD}` };', [], undefined],
  ['it is removed', "const url = 'http://shop/orders';", [], undefined],
])('finds the right value, or none, if %s', (_, text, others, value) => {
  expect(locate(LOCATOR, text, () => others)).toBe(value);
});

it('finds a generated value under another name', () => {
  const key = 'a8f3k2m9x7q1w5e4r6t0';
  expect(locate(locatorOf(key, `'Bearer ${key}'`), `const key = '${key}';`, () => [])).toBe(key);
});

it('takes no part of a word for a value', () => {
  expect(locatorOf('open-sesame', 'reopen-sesames')).toBeNull();
});

it('tells apart the many readable values of a list', () => {
  const values = Array.from({ length: 300 }, (_, at) => `word-${1000 + at}`);
  const text = values.map((value) => `password=${value}`).join('\n');
  const some = values.filter((_, at) => at % 10 === 0);
  expect(some.map((value) => locate(locatorOf(value, text), text, () => []))).toEqual(some);
});

it('finds a value again in any text', () => {
  const delimiter = fc.constantFrom(...'"\',; \t\n');
  return fc.assert(
    fc.property(
      fc.string(),
      delimiter,
      fc.stringMatching(/^[\w!@#$%+/=.-]{6,40}$/),
      fc.string(),
      (before, at, value, after) => {
        const text = before + at + value + at + after;
        expect(locate(locatorOf(value, text), text, () => [])).toBe(value);
      },
    ),
    { seed: 1 },
  );
});
