import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { expand } from './env-file.ts';

const VARIABLES = { BASE: 'http://a', API: '$BASE/api', EMPTY: '', LOOP: 'x$LOOP' };

it.each([
  ['${API}/done', 'http://a/api/done'],
  ['${EMPTY:-${BASE}} ${EMPTY-b} ${NONE-c}', 'http://a  c'],
  ['${BASE:+set}${EMPTY:+set}${EMPTY+defined}', 'setdefined'],
  ['${BASE:?needed}', 'http://a'],
  ['$$BASE \\$BASE $(date) $1', '$BASE $BASE $(date) $1'],
  ['$LOOP', 'x'],
])('expands %s', (text, expected) => {
  expect(expand(text, VARIABLES)).toBe(expected);
});

it('ends for any variables, and leaves a text without a dollar sign alone', async () => {
  const text = fc.string({ unit: fc.constantFrom('$', '{', '}', 'A', 'B', ':-', '+', '\\', ' ') });
  await fc.assert(
    fc.property(text, text, text, (given, A, B) => {
      const expanded = expand(given, { A, B });
      if (!given.includes('$')) expect(expanded).toBe(given);
    }),
    { seed: 1 },
  );
});
