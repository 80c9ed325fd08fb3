import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { resolve } from 'node:path';
import { createInterface } from 'node:readline';
import type { TestResult } from '../../reports/go-test/test-results.ts';
import type { Host } from '../host/host.ts';
import type { Interrupt } from '../host/interrupt.ts';
import { sharedFlags } from './test-request.ts';
import type { TestSettings } from './test-request.ts';

/** The lines with which a test binary reports a failure. `go test` itself prints none of them if a build fails. */
const FAILURE = /--- FAIL: |^panic: |^fatal error: |^exit status /;

/** The number of last lines that a result keeps. */
const MAX_LINES = 10;

/** Runs one test with the user's own `go test`, on the real machine. */
export async function runNatively(
  settings: TestSettings,
  { importPath, pattern }: { readonly importPath: string; readonly pattern: string },
  host: Host,
  interrupt: Interrupt,
): Promise<Pick<TestResult, 'native' | 'nativeOutput'>> {
  const { folder, timeout, env, args } = settings;
  const flags = [
    `-run=${pattern}`,
    '-count=1',
    '-vet=off',
    `-timeout=${timeout}us`,
    ...sharedFlags(settings),
  ];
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
