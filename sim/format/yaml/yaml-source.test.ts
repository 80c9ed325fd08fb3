import { expect, it } from 'vitest';
import type { Problem } from './problem.ts';
import { readYaml } from './yaml-source.ts';

const KIND = { noun: 'plan', expected: 'some keys' };
const read = (text: string) => readYaml('a.yaml', text, KIND);
const nested = (depth: number, open = '[', close = ']') => `${open.repeat(depth)}1${close.repeat(depth)}`;

it.each([
  ['', '1:1 an empty file'],
  ['~', '1:1 an empty file'],
  ['a: 1\n---\nb: 1', '2:1 a second document'],
  ['a: @first-one b', '1:4 @first-one'],
  ['a: b: c', '1:4 a second colon in a line'],
  ['a: &x 1', '1:7 the anchor &x'],
  ['- *x', '1:3 the alias *x'],
  ['!!str a: 1', '1:7 the tag tag:yaml.org,2002:str'],
  ['  ```yaml\na: 1', '1:3 a fence (```)'],
  [nested(13), '1:14 values nested too deeply'],
  [nested(13, '{a: ', '}'), '1:50 values nested too deeply'],
  [`\n\n${nested(41)}\n\n`, '3:41 values nested too deeply'],
  ['#'.repeat(262_145), '1:1 a file of 262145 characters'],
  ['#'.repeat(262_144), '1:1 an empty file'],
])('locates and names a problem (%#)', (text, expected) => {
  const [first] = read(text) as Problem[];
  expect(`${first?.line}:${first?.column} ${first?.found}`).toBe(expected);
});

it('accepts twelve levels', () => {
  expect(read(nested(12))).toHaveProperty('root');
  expect(read(nested(12, '{a: ', '}'))).toHaveProperty('root');
});

it.each([
  ['a: %\u00a0', '1:5'],
  ['z: 1\na: \u00a0\nb: %\n', '2:4'],
  ['a: \u00a0\nb: %\u00a0\n', '2:5'],
  ['a: x#\u00a0\nb: %', '1:6'],
  ['a: \u00a0\nb: 1\nc: %\nd: \u00a0', null],
  ['# a\u00a0\nb: % # a\u00a0', null],
  ['a: %```', null],
])('looks for a look-alike in the line of the error and the one before: %j', (text, position) => {
  const hint = position === null ? '' : ` (${position} is a no-break space (U+00A0): write a space)`;
  expect(read(text)).toMatchObject([
    {
      expected: `valid YAML 1.2${hint}`,
      found: 'invalid YAML (Plain value cannot start with directive indicator character %)',
    },
  ]);
});

it("tolerates tags and further documents in another program's file, but no syntax error", () => {
  const foreign = { ...KIND, foreign: true } as const;
  expect(readYaml('', 'a: !x &y 1\n---\nb: 1', foreign)).toMatchObject({ ignored: [{ line: 2, column: 1 }] });
  expect(readYaml('', 'a: %', foreign)).toMatchObject([{ column: 4 }]);
});
