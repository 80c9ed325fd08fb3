import { expect, it } from 'vitest';
import { extractTemplates } from './string-templates.ts';

// Each value is written as _, and a bar separates the templates.
it.each([
  ["'a' + x + \"b\"+'c'", 'a_bc'],
  ["x + 'a'; y+'b'; z  +  'c'", '_a|_b|_c'],
  ["i++ + f('a'); x++ 'b'", 'a|b'],
  ["'a' += 1; 'b' ++x", 'a|b'],
  ["'a' + f(x + 1, ['b']) + 'c', 'd'", 'a_c|b|d'],
  ["f('a' + x) + 'b'", 'a_|_b'],
  ["'a' + x\n'b' + y", 'a_|b_'],
  ["`a${{ k: 'b' }.k}c$d{`", 'a_c$d{|b'],
  ["'${a}'", '${a}'],
  ["'a\\'b\\n'", "a'b\n"],
  ['`a\nb`', 'a\nb'],
  ["// 'a'\n'b' // 'c'", 'b'],
  ["x / 'a'; y/'b'", 'a|b'],
  ["/'/\n'a'", '/|a'],
  ["} 'a", 'a'],
])('finds the templates of %j', (source, expected) => {
  expect(
    extractTemplates(source)
      .map((parts) => parts.join('_'))
      .join('|'),
  ).toBe(expected);
});
