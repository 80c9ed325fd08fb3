import { join } from 'node:path';
import { expect, it } from 'vitest';
import { temporaryProject } from '../../../platform/testing/temporary-project.ts';
import { listOf, readYamlFile } from './yaml-file.ts';

it.each([
  ['', {}],
  ['text', {}],
  ['a: 1\r\na: 2', { a: 2 }],
  ['a: &x { b: 1 }\nc: { <<: *x }', { a: { b: 1 }, c: { b: 1 } }],
  ['a: *missing', null],
  ['a: [', null],
])('reads %j as %j', (text, fields) => {
  expect(readYamlFile(join(temporaryProject({ 'a.yml': text }), 'a.yml'))).toEqual(fields);
});

it('takes a single value as a list of one, and no value as an empty list', () => {
  expect([[1, 2], 0, null, undefined].map(listOf)).toEqual([[1, 2], [0], [], []]);
});
