import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { resolve } from 'node:path';
import type { Host } from '../host/host.ts';
import type { Interrupt } from '../host/interrupt.ts';
import { sharedFlags } from './test-request.ts';
import type { TestSettings } from './test-request.ts';

/** Runs one test with the user's own `go test`, on the real machine. */
export async function runNatively(
  settings: TestSettings,
  { importPath, pattern }: { readonly importPath: string; readonly pattern: string },
  host: Host,
  interrupt: Interrupt,
): Promise<'passed' | 'failed'> {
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
    stdio: 'ignore',
  });
  interrupt.onPress(() => child.kill('SIGINT'));
  const [status] = (await once(child, 'close')) as [number | null];
  await interrupt.yieldNow({ now: 0, events: 0 });
  return status === 0 ? 'passed' : 'failed';
}
