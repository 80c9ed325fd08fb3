import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';

const LAUNCHER = join(import.meta.dirname, '../../cli/launch.mjs');
const SYSTEM = join(import.meta.dirname, 'system.ts');
const scenarioFile = (name: string): string => join(import.meta.dirname, `scenarios/${name}.yaml`);

const out = mkdtempSync(join(tmpdir(), 'lockstep-raft-'));
afterAll(() => rmSync(out, { recursive: true }));

/** Runs the command in a process of its own. */
function lockstep(...args: readonly string[]): { readonly status: number | null; readonly output: string } {
  const { status, stdout, stderr } = spawnSync(process.execPath, [LAUNCHER, 'sim', ...args], {
    encoding: 'utf8',
  });
  return { status, output: stdout || stderr };
}

it('the stored scenario elects two leaders in one term, and its trace replays', () => {
  const { status, output } = lockstep('--scenario', scenarioFile('two-leaders'), '--no-shrink', '--out', out);

  expect(output).toContain('raft1 leads term 3, which raft3 has already led.');
  expect(status).toBe(1);
  expect(lockstep('replay', join(out, 'two-leaders-1/trace.jsonl')).output).toMatch(/^Reproduced/);
});

it('seeds with the default faults find a term that decreases, and the failure shrinks', () => {
  const options = ['--seeds', '1..300', '--until-failure', '--shrink-for', '90s', '--out', out];
  const { status, output } = lockstep('--system', SYSTEM, '--properties', 'terms-never-decrease', ...options);

  expect(output).toMatch(/raft\d goes back from term \d+ to term \d+/);
  expect(output).toMatch(/seed \d+, shrunk to \d+ faults? of \d+/);
  expect(status).toBe(1);
});

it('the stored failure of a seed decreases a term', () => {
  const { output } = lockstep('--scenario', scenarioFile('term-decreases'), '--no-shrink', '--out', out);

  expect(output).toContain('raft1 goes back from term 3 to term 2.');
});

it('the stored removals leave the cluster without a leader, and the first screen says why', () => {
  const { output } = lockstep('--scenario', scenarioFile('no-leader'), '--no-shrink', '--out', out);

  expect(output.replace(/\s+/g, ' ')).toMatch(
    /get no leader.* gets 'remove .* gets 'remove .*not in configuration/,
  );
});

it('the same removals leave the library without a leader outside the simulation', () => {
  const { stdout } = spawnSync('go', ['run', './noleader'], {
    cwd: join(import.meta.dirname, 'store'),
    encoding: 'utf8',
  });

  expect(stdout).toContain('no leader after 40 election timeouts');
});

it.each(['two-leaders', 'term-decreases'])('the faults of %s do no harm without the fast path', (name) => {
  const file = join(out, `${name}.yaml`);
  const system = join(import.meta.dirname, 'without-fast-path.ts');
  writeFileSync(file, readFileSync(scenarioFile(name), 'utf8').replace('../system.ts', system));

  expect(lockstep('--scenario', file, '--out', out)).toMatchObject({ status: 0 });
});

it('a campaign has the same hash in two processes, with one thread and with two', () => {
  const hashes = ['1', '2'].map((jobs) => {
    const options = ['--seeds', '1..6', '--jobs', jobs, '--no-shrink', '--json', '--out', out];
    return (JSON.parse(lockstep('--system', SYSTEM, ...options).output) as { hash: string }).hash;
  });

  expect(hashes[0]).toMatch(/^[0-9a-f]{16}$/);
  expect(hashes[1]).toBe(hashes[0]);
});
