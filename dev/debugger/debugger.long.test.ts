import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { LAUNCHER } from '../../cli/process-host.ts';
import { debugSession, documentIn } from './debug-session.mjs';
import { BREAKS, DEBUGGED_FILES } from './debugged-systems.mjs';

const folder = mkdtempSync(join(tmpdir(), 'lockstep-debugger-'));
for (const [name, text] of Object.entries(DEBUGGED_FILES)) writeFileSync(join(folder, name), text);
afterAll(() => rmSync(folder, { recursive: true, force: true }));

/** Runs the command without a debugger, for its trace. */
const write = (run: readonly string[]) =>
  spawnSync(process.execPath, [LAUNCHER, 'sim', ...run, '--json'], { cwd: folder, encoding: 'utf8' });

it.each(BREAKS)(
  'stops once in $kind, and continues to the same hash',
  async ({ run, at, expression, stop }) => {
    const written = write(run);
    const { hash, files } = documentIn(written.stdout);

    const replayed = await debugSession(
      [LAUNCHER, 'sim', 'replay', files.trace, '--json', '--break', ...at],
      folder,
      expression,
    );

    expect(replayed.stops).toMatchObject([stop]);
    expect(documentIn(replayed.stdout).hash).toBe(hash);
    expect(replayed.code).toBe(written.status);
  },
);

it('prints and stops only in the first execution of a run that is explained and shrunk', async () => {
  const argv = ['--inspect-brk=0', LAUNCHER, 'sim', '--system', 'counter.ts', '--seed', '1', '--jobs', '1'];

  const { stops, stdout } = await debugSession(argv, folder, 'count');

  expect(stdout).toContain('Shrunk to');
  expect(stdout.match(/^.*count \d$/gm)).toEqual([
    '[0:01.000000 counter, event 2] count 1',
    '[0:02.000000 counter, event 3] count 2',
    '[0:03.000000 counter, event 4] count 3',
  ]);
  expect(stops.map(({ file }) => file)).toEqual(['launch.mjs', 'counter.ts']);
});

it('does not count the CPU time at a breakpoint as that of an endless step', async () => {
  const { files, hash } = documentIn(write(['--system', 'counter.ts', '--seed', '2', '--no-shrink']).stdout);
  const compute =
    '{ const { process } = globalThis; const from = process.cpuUsage(); while (process.cpuUsage(from).user < 8e5); } state';
  const argv = [LAUNCHER, 'sim', 'replay', files.trace, '--json', '--break'];

  const { stops, stdout } = await debugSession(argv, folder, compute, {
    ...process.env,
    LOCKSTEP_STEP_LIMIT: '0.3',
  });

  expect(stops).toMatchObject([{ value: { count: 2 } }]);
  expect(documentIn(stdout).hash).toBe(hash);
});
