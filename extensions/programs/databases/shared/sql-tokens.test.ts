import * as fc from 'fast-check';
import { loadModule, scanSync } from 'libpg-query';
import { expect, it } from 'vitest';
import { MARIADB, POSTGRES, SQLITE, stringLiteral, tokenize, valueOf } from './sql-tokens.ts';

const TEXT = fc
  .array(
    fc.constantFrom(...`'|'|''|"|\`|\\|--|#|/*|*/|/*!|$$|$a$|$1 |;|\n| |e|a|ü|[|]|e'|'a'|"a"`.split('|')),
    { maxLength: 12 },
  )
  .map((parts) => parts.join(''));

it("finds the same names, strings and semicolons as PostgreSQL's own scanner", async () => {
  await loadModule();
  const withoutOperators = (tokens: readonly { readonly text: string }[]): readonly string[] =>
    tokens.map(({ text }) => text).filter((text) => /^[\wü'";$]/.test(text));
  const scanned = (sql: string): readonly string[] | null => {
    try {
      return withoutOperators(scanSync(sql).tokens);
    } catch {
      return null;
    }
  };
  await fc.assert(
    fc.property(TEXT, (sql) => {
      const expected = scanned(sql);
      fc.pre(expected !== null);
      expect(withoutOperators(tokenize(sql, POSTGRES))).toEqual(expected);
    }),
    { seed: 1, numRuns: 500 },
  );
});

it.each([POSTGRES, MARIADB, SQLITE, { ...MARIADB, hasBackslashEscapes: false }])(
  'accepts any text, and reads it back from a literal: %j',
  (syntax) =>
    fc.assert(
      fc.property(fc.oneof(TEXT, fc.string()), (text) => {
        const tokens = tokenize(text, syntax);
        expect(
          tokens.filter(({ start, end }, at) => start >= end || start < (tokens[at - 1]?.end ?? 0)),
        ).toEqual([]);
        expect(tokenize(stringLiteral(text, syntax), syntax).map((token) => valueOf(token, syntax))).toEqual([
          text,
        ]);
      }),
      { seed: 1 },
    ),
);

it("follows MySQL's rules for comments and names", () =>
  expect(
    tokenize('1--1 -- a\n# b\n/* /* */ /*!40000 drop*/ 2fa.`a``b`', MARIADB)
      .map(({ text }) => text)
      .join(' '),
  ).toBe('1 - - 1 drop 2fa . `a``b`'));
