import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import type { TestResult, TestRun } from '../../../go/test-reports/test-results.ts';
import { TestTally } from './test-tally.ts';
import { LACKS_SOMETHING, testVerdict } from '../../../go/test-reports/test-verdict.ts';
import { testExcuse } from '../../../../../sim/testing/test-excuse.ts';

const failed = (failure: string) => ({ kind: 'failed', failure, summary: '', details: [] });

const RUNS = {
  pass: { outcome: { kind: 'passed' } },
  skip: { outcome: { kind: 'skipped' } },
  excluded: { outcome: { kind: 'excluded' } },
  stop: { outcome: { kind: 'stopped', cause: 'needs a deep recursion' } },
  fail: { outcome: failed('check') },
  'fail-at-7': { outcome: { ...failed('check'), line: 'a_test.go:7' } },
  timeout: { outcome: failed('timeout') },
  'pass-refused': { outcome: { kind: 'passed' }, lacks: ['the system call clone'] },
  'fail-refused': { outcome: failed('check'), lacks: ['the system call clone'] },
  'skip-missing': { outcome: { kind: 'skipped' }, lacks: ['the command git'] },
};

function resultOf(kinds: readonly string[], order = [...kinds.keys()]): ReturnType<TestTally['result']> {
  const tally = new TestTally(false);
  for (const at of order)
    tally.add(at, { seed: at + 1, lacks: [], realMs: 1, ...RUNS[kinds[at]] } as TestRun);
  return tally.result();
}

it.each([
  ['pass pass', { status: 'passed', runs: 2 }],
  ['pass fail pass fail', { status: 'failed', runs: 4, failedSeeds: [2, 4], shown: { seed: 2 } }],
  ['pass timeout pass', { status: 'failed', runs: 2 }],
  ['fail fail-at-7 fail', { failures: [{ seeds: [1, 3] }, { seeds: [2] }] }],
  ['fail-refused fail-at-7', { shown: { seed: 2 }, failures: [{ seeds: [2] }, { seeds: [1] }] }],
  ['skip pass', { status: 'passed', runs: 2 }],
  [`${'skip '.repeat(10)}pass`, { status: 'skipped', runs: 10 }],
  ['pass stop', { status: 'not-run', cause: 'needs a deep recursion' }],
  ['pass-refused', { status: 'passed' }],
  ['fail-refused fail-refused', { status: 'not-run', cause: 'needs another process' }],
  ['fail-refused pass-refused', { status: 'failed' }],
  ['skip-missing', { status: 'not-run', cause: 'needs the command git' }],
])('sums up the runs %j', (kinds, expected) => {
  expect(resultOf(kinds.split(' '))).toMatchObject(expected);
});

it('has no result for a test that -skip excludes', () => {
  expect(resultOf(['excluded'])).toBeNull();
});

it('gives the same result in whatever order the runs end', async () => {
  const kinds = fc.array(fc.constantFrom(...Object.keys(RUNS)), { minLength: 5, maxLength: 5 });
  const property = fc.property(
    kinds,
    fc.shuffledSubarray([0, 1, 2, 3, 4], { minLength: 5 }),
    (all, order) => {
      expect(resultOf(all, order)).toEqual(resultOf(all));
    },
  );
  await fc.assert(property, { seed: 1 });
});

function verdictOf(...kinds: readonly string[]) {
  const test = { ...resultOf(kinds), name: 'TestSum', replay: '' } as TestResult;
  const { outcome, undecided } = testVerdict([
    { kind: 'tested', importPath: 'app', tests: [test], realMs: 1 },
  ]);
  const isExcused = undecided.some(({ remedy }) => remedy === LACKS_SOMETHING.remedy);
  return { causes: isExcused ? [LACKS_SOMETHING.cause] : [], violation: outcome === 'violated' || null };
}

testExcuse(LACKS_SOMETHING, {
  alone: () => verdictOf('fail-refused', 'fail-refused'),
  withBug: () => verdictOf('fail-refused', 'fail'),
});
