import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { resolve } from 'node:path';
import { createInterface } from 'node:readline';
import type { TestResult, TestRun } from '../../../go/test-reports/test-results.ts';
import { sharedFlags } from './test-request.ts';
import type { RequestedPackage } from './test-runs.ts';

/** The lines with which a test binary reports a failure. `go test` itself prints none of them if a build fails. */
const FAILURE = /--- FAIL: |^panic: |^fatal error: |^exit status /;

/** The number of last lines that a result keeps. */
const MAX_LINES = 10;

/** With `--native`, adds the result of the user's own `go test` to that of a test which no seed has passed. */
export async function withNativeRun(requested: RequestedPackage, result: TestResult): Promise<TestResult> {
  const { shown, failedSeeds, runs } = result;
  if (!requested.request.runsNatively || failedSeeds.length < runs) return result;
  const native = await runNatively(requested, shown.selection);
  // What the simulation lacks is not the cause of a failure that also happens without it.
  return { ...result, ...native, ...(native.native === 'failed' && { status: 'failed', cause: undefined }) };
}

/** Runs some tests on the real machine. */
async function runNatively(
  { request, testPackage: { importPath }, host, interrupt }: RequestedPackage,
  { run, skip }: TestRun['selection'],
): Promise<Pick<TestResult, 'native' | 'nativeOutput'>> {
  const settings = { ...request, skip };
  const { folder, timeout, env, args } = settings;
  const flags = [`-run=${run}`, '-count=1', '-vet=off', `-timeout=${timeout}us`, ...sharedFlags(settings)];
  const child = spawn('go', ['test', importPath, ...flags, '-args', ...args], {
    cwd: resolve(host.directory, folder),
    env: { ...host.environment, ...env },
    stdio: ['ignore', 'pipe', 'pipe'],
  });
  const nativeOutput: string[] = [];
  let native: TestResult['native'] = 'not-run';
  for (const input of [child.stdout, child.stderr])
    createInterface({ input }).on('line', (line) => {
      if (FAILURE.test(line)) native = 'failed';
      if (nativeOutput.push(line) > MAX_LINES) nativeOutput.shift();
    });
  interrupt.onPress(() => child.kill('SIGINT'));
  const [status] = (await once(child, 'close')) as [number | null];
  await interrupt.yieldNow({ now: 0, events: 0 });
  return status === 0 ? { native: 'passed' } : { native, nativeOutput };
}
