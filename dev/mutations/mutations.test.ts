import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { runInNewContext } from 'node:vm';
import { expect, it, onTestFinished } from 'vitest';
import { formatSummary } from './format-results.ts';
import { replaceExpression } from './mutation.ts';
import { filesThatReach, withProbe } from './probes.ts';
import { selectTests } from './select-tests.ts';

const LINE = '  return a > 1 && b * 2;';
const SOURCE = `function f(a, b) {\n${LINE}\n}`;
const MUTATION = { file: 'sim/f.ts', line: 2, text: LINE, start: 18, end: 23, replacement: 'b / 2' };

it('applies a mutation to the nearest line with its text, after lines have moved', () => {
  const moved = ['', '', LINE, '', '', LINE].join('\n');
  expect(replaceExpression(moved, MUTATION, 'b / 2').split('\n')).toEqual([
    '',
    '',
    '  return a > 1 && (b / 2);',
    '',
    '',
    LINE,
  ]);
  expect(() => replaceExpression('', MUTATION, 'b / 2')).toThrow('sim/f.ts no longer has');
});

it('logs a probe once, and only if its expression is evaluated', () => {
  const folder = mkdtempSync(join(tmpdir(), 'probe-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const log = join(folder, 'log');
  const f = runInNewContext(`(${withProbe(SOURCE, MUTATION, 7, log)})`, { process }) as (
    a: number,
    b: number,
  ) => unknown;
  expect(f(0, 3)).toBe(false);
  expect(() => readFileSync(log)).toThrow('ENOENT');
  expect(f(2, 3)).toBe(6);
  expect(f(2, 4)).toBe(8);
  expect(readFileSync(log, 'utf8')).toBe('7\n');
});

it('attributes a probe to the test file before it in the log', () => {
  const log = 'a.test.ts\n1\n1\nb.test.ts\n11\nc.test.ts\n2\n1\n';
  expect([1, 2, 3].map((number) => filesThatReach(log, number))).toEqual([
    ['a.test.ts', 'c.test.ts'],
    ['c.test.ts'],
    [],
  ]);
});

it('selects near and quick tests within the budget, and never one that fails anyway', () => {
  const test = (file: string, seconds: number, hasFailed = false) => ({ file, seconds, hasFailed });
  const tests = [
    test('cli/far.test.ts', 1),
    test('cli/slow.test.ts', 50),
    test('cli/unrelated.test.ts', 0),
    test('sim/a/broken.test.ts', 0, true),
    test('sim/a/sibling.test.ts', 2),
  ];
  const reaching = ['cli/far.test.ts', 'cli/slow.test.ts', 'sim/a/broken.test.ts'];
  expect(selectTests('sim/a/f.ts', reaching, tests, 10)).toMatchObject({
    files: ['sim/a/sibling.test.ts', 'cli/far.test.ts'],
    omitted: 1,
  });
});

it('lists the survivors, and scores each folder without the outdated mutations', () => {
  const inCheck = { ...MUTATION, file: 'check/g.ts' };
  expect(
    formatSummary([
      { mutation: MUTATION, outcome: { kind: 'caught', by: 'sim/f.test.ts' } },
      { mutation: MUTATION, outcome: { kind: 'survived', reachedBy: 0, omitted: 0 } },
      { mutation: inCheck, outcome: { kind: 'caught', by: 'a timeout' } },
      { mutation: inCheck, outcome: { kind: 'outdated' } },
    ]).split('\n'),
  ).toEqual([
    'sim/f.ts:2: survived; no test reaches it',
    '    b * 2  →  b / 2',
    '',
    'sim          1 of 2 caught (50 %)',
    'check        1 of 1 caught (100 %)',
    'all          2 of 3 caught (67 %)',
  ]);
});
