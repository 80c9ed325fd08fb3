import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { matchesPattern, statementPattern } from './statement-pattern.ts';

it('any statement matches its own pattern, which is one printable line', async () => {
  await fc.assert(
    fc.property(fc.string({ unit: 'binary-ascii', size: 'medium' }), (statement) => {
      const pattern = statementPattern(statement);
      expect(pattern).toMatch(/^[ -~]{0,60}$/);
      expect(matchesPattern(statement, pattern)).toBe(true);
    }),
    { seed: 1 },
  );
});

it('a pattern ignores values, spacing and letter case, but not the table', async () => {
  await fc.assert(
    fc.property(fc.nat(), fc.uuid(), (number, id) => {
      const statement = `/* ${id} */ UPDATE  items\nSET stock = ${number} WHERE id = '${id}'`;
      expect(matchesPattern(statement, "update items set stock = 1 where id = 'a'")).toBe(true);
      expect(matchesPattern(statement, 'Update items')).toBe(true);
      expect(matchesPattern(statement, 'update orders')).toBe(false);
    }),
    { seed: 1 },
  );
});

it('keeps the digest of a script, and at most sixty characters', () => {
  const digest = 'a1'.repeat(20);
  expect(
    [`EVALSHA ${digest} 1`, `get x${digest} ${digest}x`, " get  'a b' ", `${'x'.repeat(59)} y`].map(
      statementPattern,
    ),
  ).toEqual([`evalsha ${digest} ?`, 'get ? ?', 'get ?', 'x'.repeat(59)]);
});

it('a statement matches its pattern even if that ends within a digest', () => {
  const statement = `${'x'.repeat(30)} ${'a1'.repeat(20)}`;
  expect(matchesPattern(statement, statementPattern(statement))).toBe(true);
});
