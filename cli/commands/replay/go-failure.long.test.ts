import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { describe, expect, it } from 'vitest';
import { temporaryProject } from '../../../platform/testing/temporary-project.ts';

const PROBE = resolve('extensions/programs/go/testing/probe');
const OUT = 'reports/out/system-1';

/** Creates a system that runs a command of the probe. Returns its folder, and a function that runs Lockstep there. */
function systemWith(...args: readonly string[]) {
  const cwd = temporaryProject({
    'system.mjs': `import { defineSystem, goProgram } from 'lockstep';
      const app = goProgram(${JSON.stringify(PROBE)}, { args: ${JSON.stringify(args)} });
      export default defineSystem({ nodes: { app }, faults: [] });`,
  });
  const lockstep = (...argv: readonly string[]) =>
    spawnSync(process.execPath, [resolve('cli/launch.mjs'), 'sim', ...argv], {
      cwd,
      env: { ...process.env, LOCKSTEP_STEP_LIMIT: '1' },
      encoding: 'utf8',
    });
  return { cwd, lockstep, run: () => lockstep('--system', './system.mjs', '--seed', '1', '--no-shrink') };
}

describe('the failure of a Go program', { timeout: 600_000 }, () => {
  it('shows the log before a panic, skips the logger, and has the whole stacks in the report', () => {
    const { cwd, run } = systemWith('give-up');
    const { status, stdout } = run();
    const report = readFileSync(join(cwd, OUT, 'report.txt'), 'utf8');

    expect(status).toBe(1);
    expect(stdout.replace(/\s+/g, ' ')).toContain('segment 42 has a wrong checksum');
    expect(stdout).toMatch(/it threw at main\.giveUp/);
    expect(stdout).toMatch(/probe\/goroutines\.go:\d+\s+main\.giveUp\(\) called by main\.main/);
    expect(report).toMatch(/stack +log\.Panic \(log\/log\.go:\d+\)\n +main\.giveUp/);
    expect(report).toMatch(/Stacks of the steps\n[^]* {4}main\.giveUp .*\n {4}main\.main /);
    expect(readFileSync(join(cwd, OUT, 'trace.jsonl'), 'utf8')).toContain('{"stack":["main.checkSegment (');
  });

  it('has all goroutines at a chosen time in `show`', () => {
    const { lockstep } = systemWith('read-twice');
    lockstep('--system', './system.mjs', '--seed', '1', '--trace');
    const at = (time: string): string => lockstep('show', `${OUT}/trace.jsonl`, '--goroutines', time).stdout;

    expect(at('0:00.5')).toMatch(/^app at 0:00\.500000\n {2}goroutine 1: sleep for 500 ms\n/);
    expect(at('0:03')).toMatch(
      /goroutine 1: sync\.RWMutex\.RLock for 2 s[^]*took the lock in main\.writeLocked/,
    );
    expect(at('0:03')).toMatch(/sync\.RWMutex\.Lock for 3 s[^]*goroutine 1 took the lock in main\.readTwice/);
    expect(at('99:00')).toContain('the end of the run');
  });

  it.each([
    ['at its start', []],
    ['in a later step', ['later']],
  ])('is an endless loop %s', (_, args) => {
    const { status, stdout } = systemWith('loop', ...args).run();

    expect(status).toBe(1);
    expect(stdout).toMatch(/A goroutine computes forever[^]*running +main\.loop/);
  });
});
