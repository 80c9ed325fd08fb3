import { expect, it } from 'vitest';
import { readWith } from '../testing/read-with.ts';
import { optional, record, required } from './record.ts';
import { count } from './scalars.ts';
import { YamlLocation } from './yaml-location.ts';
import { readYaml } from './yaml-source.ts';
import type { YamlSource } from './yaml-source.ts';

const digit = count(0, 9);
const section = record('a section', [optional('latency', digit, '')]);
const schema = record(
  'a file',
  [required('size', digit, ''), optional('disk', section, ''), optional('network', section, '')],
  [optional('legacy', digit, '')],
);

it('drops unused keys, and prints no absent ones', () => {
  expect(readWith(schema, '{ size: 1, legacy: 2, disk: {} }')).toStrictEqual({ size: 1, disk: {} });
  expect(schema.print({ size: 1 })).toStrictEqual({ size: 1 });
  expect(schema.jsonSchema()).toMatchObject({ required: ['size'], additionalProperties: false });
  expect(section.jsonSchema()).not.toHaveProperty('required');
});

it.each(['__proto__', 'constructor'])('reads and prints the key %s like any other', (key) => {
  const own = record('a mapping', [optional(key, digit, '')]);
  expect(Object.entries(readWith(own, `${key}: 1`) as object)).toEqual([[key, 1]]);
  expect(JSON.stringify(own.print({ [key]: 1 }))).toBe(`{"${key}":1}`);
  expect(own.print({})).toEqual({});
});

it.each([
  ['{}', { found: 'no size' }],
  ['[]', { found: 'an empty list' }],
  ['size: {}', { found: 'an empty mapping' }],
  ['size: { a: 1 }', { found: 'a mapping' }],
  ['{ size }', { found: 'nothing', column: 7 }],
  [`size: ${'x'.repeat(40)}`, { found: 'x'.repeat(40) }],
  [`size: ${'x'.repeat(41)}`, { found: `${'x'.repeat(40)}…` }],
  ['size: a\n  b', { found: 'a b' }],
  ['size: \u20131', { expected: `${digit.expected} (1:7 is a dash that is not a hyphen (U+2013): write -)` }],
  ['size: [\u20131]', { expected: digit.expected }],
  ['size: 1\ndisk:', { expected: 'a section' }],
  ['size: 1\ndisk: { latency: x }', { path: 'disk.latency' }],
  ['size: 1\n[a]: 1', { found: 'a list as a key' }],
  ['\nsize: 1\nsize: 1', { line: 3, expected: 'it once (first on line 2)' }],
  ['size: 1\ndisc: 1', { nearest: 'disk' }],
  ['size: 1\nzzz: 1', { nearest: null }],
  ['size: 1\nlatency: 1', { nearest: 'disk: { latency: … }' }],
  ['size: 1\nlatency: 1\nnetwork: {}', { nearest: 'network: { latency: … }' }],
])('rejects %j', (text, problem) => {
  expect(readWith(schema, text)).toMatchObject([problem]);
});

it("allows empty sections and unknown keys in another program's file", () => {
  const read = (text: string) => {
    const source = readYaml('', text, { noun: '', expected: '', foreign: true }) as YamlSource;
    const top = new YamlLocation(source, '', [], []);
    return { value: schema.read(source.root, top), ignored: source.ignored, problems: top.problems };
  };
  expect(read('size: 1\ndisk:\nsise: 2\nnetwork: { z: 1 }')).toEqual({
    value: { size: 1, disk: {}, network: {} },
    problems: [],
    ignored: [
      { line: 3, column: 1, message: 'the unknown key sise is ignored; did you mean size?' },
      { line: 4, column: 12, message: 'network: the unknown key z is ignored' },
    ],
  });
  expect(read('size: 1\ndisk: 1').problems).toMatchObject([{ path: 'disk' }]);
});
