import { spawnSync } from 'node:child_process';
import { resolve } from 'node:path';
import { expect, it } from 'vitest';
import { temporaryProject } from '../../platform/testing/temporary-project.ts';
import type { TestEvent } from '../../extensions/programs/go/test-reports/test-events.ts';
import type { TestResult } from '../../extensions/programs/go/test-reports/test-results.ts';
import { KNOWN_FAILURES, MIN_PASSED } from './known-failures.ts';

/** Runs a package's tests with a seed, and returns the names of those with each status. */
function statusesOf(
  importPath: string,
  seed: number,
  run = '.',
): (...wanted: TestResult['status'][]) => string[] {
  const args = ['go', 'test', importPath, '-short', '-json', '-run', run, '--seed', String(seed)];
  // Some of Go's tests skip themselves with several processors.
  args.push('--env', 'GOMAXPROCS=1');
  const { stdout, stderr } = spawnSync(process.execPath, [resolve('cli/launch.mjs'), 'sim', ...args], {
    cwd: temporaryProject({ 'go.mod': 'module example.com/empty\n\ngo 1.27\n' }),
    // With a C compiler, the tests that need cgo would be listed as not run.
    env: { ...process.env, CGO_ENABLED: '0' },
    encoding: 'utf8',
    maxBuffer: 2 ** 28,
  });
  const events = stdout.split('\n').flatMap((line) => (line === '' ? [] : (JSON.parse(line) as TestEvent)));
  if (!events.some(({ Lockstep }) => Lockstep)) throw new Error(`no test has run: ${stdout}${stderr}`);
  return (...wanted) =>
    events.flatMap(({ Test = '', Lockstep }) => (Lockstep && wanted.includes(Lockstep.status) ? Test : []));
}

it.each(Object.entries(MIN_PASSED))(
  'the tests of %s pass, apart from the known failures',
  { timeout: 1_800_000 },
  (importPath, min) => {
    const known = Object.values(KNOWN_FAILURES).flatMap((tests) => tests[importPath] ?? []);
    const first = statusesOf(importPath, 1);
    const failed = first('failed', 'not-run');
    let others = failed.filter((name) => !known.includes(name));
    // Some of Go's tests are flaky, and a change of the scheduler gives a seed another run.
    for (let seed = 2; seed <= 3 && others.length > 0; seed += 1)
      others = statusesOf(importPath, seed, `^(${others.join('|')})$`)('failed', 'not-run');

    expect(others).toEqual([]);
    // A release of Go may lack a known failure, but none may pass or skip itself.
    expect(first('passed', 'skipped').filter((name) => known.includes(name))).toEqual([]);
    expect(first('passed').length).toBeGreaterThanOrEqual(min);
  },
);
