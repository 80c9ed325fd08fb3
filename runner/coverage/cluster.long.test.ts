import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { inRepository } from '../../extensions/live/testing/repository.ts';
import type { CoverageResult } from './coverage-result.ts';

const out = mkdtempSync(join(tmpdir(), 'lockstep-coverage-'));
afterAll(() => {
  rmSync(out, { recursive: true, force: true });
});

/** Runs the real command, because the built-in system gets its probes when it is bundled. */
function launch(...argv: string[]): { hash: string; coverage: CoverageResult } {
  const command = [
    inRepository('cli/launch.mjs'),
    'sim',
    '--duration',
    '10s',
    '--no-shrink',
    '--json',
    '--out',
    out,
  ];
  const { stdout } = spawnSync(process.execPath, [...command, ...argv], { encoding: 'utf8' });
  return JSON.parse(stdout) as ReturnType<typeof launch>;
}

const CAMPAIGN = ['--scenario', 'controller-chaos', '--seeds', '1..3'];

it('a campaign of the cluster keeps its hash, and has the same coverage in threads', () => {
  const single = launch(...CAMPAIGN, '--jobs', '1', '--coverage');
  const lcov = readFileSync(single.coverage.written.lcov, 'utf8');
  const threads = launch(...CAMPAIGN, '--jobs', '2', '--coverage');
  expect(single.hash).toBe(launch(...CAMPAIGN, '--jobs', '1').hash);
  expect(single.coverage.outcomes.reached).toBeGreaterThan(1000);
  expect(threads.coverage).toEqual(single.coverage);
  expect(readFileSync(threads.coverage.written.lcov, 'utf8')).toBe(lcov);
});

it("a user's properties of the cluster measure the cluster's code", () => {
  const { coverage } = launch(
    '--system',
    inRepository('examples/leader-online.ts'),
    '--seed',
    '1',
    '--coverage',
  );
  expect(coverage.outcomes.reached).toBeGreaterThan(500);
  expect(coverage.files.filter(({ path }) => !path.startsWith('core/'))).toEqual([]);
});
