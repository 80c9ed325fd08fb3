import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { scoreOf } from './score.ts';

const FILE = 'core/raft/election/vote.ts';
const SOURCE = readFileSync(FILE, 'utf8');

/** A bug that appends a function of three lines to a file. */
const BUG = { sources: new Map([[FILE, `${SOURCE}function added() {\n  return 1;\n}\n`]]) };
const INSIDE = `${FILE}:${SOURCE.split('\n').length + 1}`;
const others = (count: number): string[] =>
  Array.from({ length: count }, (_, at) => `core/raft/step.ts:${at + 1}`);

it.each([
  ['the function first', [INSIDE], { file: 1, function: 1 }],
  ['another line of the file before it', [...others(1), `${FILE}:1`, INSIDE], { file: 2, function: 3 }],
  ['five other locations before it', [...others(5), INSIDE], { file: null, function: null }],
  [
    '40 other lines before it',
    [...Array.from({ length: 40 }, () => ''), INSIDE],
    { file: null, function: null },
  ],
])('scores a screen with %s', (_title, lines, expected) => {
  expect(scoreOf(BUG, { property: 'serves', output: lines.join('\n') })).toMatchObject(expected);
});

it.each([
  ['one-leader-per-term', '  ✗ single leader  violated in 1 run', true],
  ['vote-guard', '  ✗ vote-guard  violated in 1 run', true],
  ['vote-guard', '  ✗ single leader  violated in 1 run: vote-guard', false],
  ['vote-guard', '', false],
])('checks the cross of %s in %j', (property, output, hasRightCross) => {
  expect(scoreOf(BUG, { property, output })).toMatchObject({ hasRightCross });
});

it('scores each kind of clue by its own locations', () => {
  const output = [
    ...['  Where the request ended', `${FILE}:1`, ''],
    ...['  Code that ran in these steps, most relevant first', ...others(1), INSIDE, ''],
  ].join('\n');

  expect(scoreOf(BUG, { property: 'serves', output: `${output}\n` }).clues).toEqual([
    { kind: 'code of the steps', lines: 4, file: true, function: true },
    { kind: 'ends of a request', lines: 3, file: true, function: false },
  ]);
});
