import { expect, it } from 'vitest';
import { YamlLocation } from './yaml-location.ts';
import { readYaml } from './yaml-source.ts';
import type { YamlSource } from './yaml-source.ts';

it('retracts only the problems at the position of a node', () => {
  const source = readYaml('', '\n x', { noun: '', expected: '' }) as YamlSource;
  const at = (line: number, column: number) => ({
    file: '',
    path: '',
    found: '',
    expected: '',
    nearest: null,
    line,
    column,
  });
  const top = new YamlLocation(source, '', [at(2, 2), at(1, 2), at(2, 1), at(2, 2)], []);
  expect({ first: top.retract(source.root), again: top.retract(source.root) }).toEqual({
    first: true,
    again: false,
  });
  expect(top.problems).toEqual([at(1, 2), at(2, 1)]);
});
