import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, onTestFinished, vi } from 'vitest';
import { runGate } from '../../../gates/system/system-gate.ts';

const ROOT = fileURLToPath(new URL('../../../', import.meta.url));

/** Creates a folder for the files of one test. It is inside the checkout, so that it finds the packages. */
export function projectFolder(): string {
  mkdirSync(join(ROOT, 'build'), { recursive: true });
  const folder = mkdtempSync(join(ROOT, 'build/kept-'));
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  return folder;
}

/** Runs a campaign up to its first failure, and returns the path of the scenario that `--keep` has stored. */
export function keptScenario(folder: string, options: readonly string[]): string {
  const { status, output } = lockstep(folder, [...options, '--until-failure', '--keep', '--jobs', '1']);
  const kept = readdirSync(folder, { recursive: true, encoding: 'utf8' }).find((path) =>
    /regressions\/[^/]+\.yaml$/.test(path),
  );
  expect({ status, isKept: kept !== undefined }, output).toEqual({ status: 1, isKept: true });
  return `./${kept}`;
}

/** Checks that a kept scenario fails. It uses the command, because a gate cannot have a known bug. */
export function expectViolation(folder: string, scenario: string, options: readonly string[] = []): void {
  const { status, output } = lockstep(folder, ['--scenario', scenario, '--no-shrink', ...options]);
  expect(status, output).toBe(1);
}

/** Checks that the test of a kept scenario is complete, and prints one line. */
export async function expectQuietPass(folder: string, scenario: string): Promise<void> {
  const log = vi.spyOn(console, 'log').mockReturnValue();
  onTestFinished(() => log.mockRestore());

  const problem = await problemOfTest(folder, scenario);

  expect({ problem, printed: log.mock.calls }).toEqual({
    problem: null,
    printed: [[expect.stringMatching(/^PASSED .*$/)]],
  });
}

/** Runs the test of a kept scenario with `requireComplete`. Returns why it fails, or null. */
function problemOfTest(folder: string, scenario: string): ReturnType<typeof runGate> {
  const overrides = { replay: null, seed: null, runs: null, shard: null };
  const location = { file: 'kept.test.ts', test: 'kept' };
  return runGate(join(folder, scenario), { runs: 1, requireComplete: true }, overrides, location);
}

function lockstep(
  cwd: string,
  options: readonly string[],
): { readonly status: number | null; readonly output: string } {
  const argv = [join(ROOT, 'cli/launch.mjs'), 'sim', ...options];
  const { status, stdout, stderr } = spawnSync(process.execPath, argv, { cwd, encoding: 'utf8' });
  return { status, output: stdout + stderr };
}
