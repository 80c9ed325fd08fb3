import { expect, it } from 'vitest';
import { formatYaml } from './format-yaml.ts';

it('writes flat collections and list items on one line, without aliases', () => {
  const flat = { x: 1 };
  expect(formatYaml({ a: flat, b: [{ flat }, 2], c: { n: 1, d: { flat } } })).toBe(
    'a: { x: 1 }\nb:\n  - { flat: { x: 1 } }\n  - 2\nc:\n  n: 1\n  d:\n    flat: { x: 1 }\n',
  );
  expect(formatYaml(1)).toBe('1\n');
});
