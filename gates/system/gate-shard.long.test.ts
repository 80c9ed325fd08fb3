import { readFileSync, readdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { command } from '../../cli/command.ts';
import { createBackend } from '../../runner/create-backend.ts';
import { Sandbox } from '../../cli/testing/sandbox.ts';
import lock from '../../examples/lock.ts';
import { always, defineSystem } from '../../sim/index.ts';
import type { DefinedSystem, Process, ProcessTypes } from '../../sim/index.ts';
import { directoryOf } from '../run/counterexample-files.ts';
import type { TestLocation } from '../test-location.ts';
import { runGate } from './system-gate.ts';
import type { SystemGate } from './system-gate.ts';

/** The location of a test in a user's file, which is bundled to compute its digest. */
const WHERE = { file: 'examples/lock.slow.test.ts', test: 'a gate in parts', id: '1_0' };

const folder = directoryOf(WHERE);

/** Returns the error message of one shard of a gate, or null if it passes. */
function said(
  system: DefinedSystem | string,
  options: SystemGate,
  number: number,
  of: number,
  where: TestLocation = WHERE,
): Promise<string | null> {
  const overrides = { replay: null, seed: null, runs: null, shard: { number, of } };
  return runGate(system, options, overrides, where);
}

interface Counter extends ProcessTypes {
  readonly State: number;
}

/**
 * A node that counts its requests, with a limit that is checked from `first` on. It is defined only in this
 * test.
 */
function counting(most: number, first = 0): DefinedSystem {
  const process: Process<Counter> = {
    timers: [],
    start: () => 0,
    step: (state, input) => (input.kind === 'request' ? state + 1 : state),
  };
  return defineSystem({
    nodes: { a: process },
    requests: { a: ['next'] },
    responses: 'none',
    faults: [],
    properties: [
      always<number>(`no node counts beyond ${most}`, (world) => {
        const count = world.state('a') ?? 0;
        return count < first ? null : count <= most || { seen: `a counts ${count}` };
      }),
    ],
  });
}

/** The files that the shards have written. */
function partFiles(directory = folder): string[] {
  return readdirSync(directory)
    .filter((name) => /-\d+-of-\d+\.json$/.test(name))
    .map((name) => join(directory, name));
}

/** Runs the command in the folder in which the tests run. */
async function lockstep(...argv: string[]): Promise<{ code: number; stdout: string; stderr: string }> {
  const sandbox = new Sandbox();
  const host = { ...sandbox.host(), directory: process.cwd() };
  const code = await command(argv, host, createBackend(host));
  sandbox.remove();
  const { stdout, stderr } = sandbox;
  return { code, stdout, stderr };
}

/** The document of a command, and its exit code. */
async function documentOf(...argv: string[]): Promise<{ code: number; document: unknown }> {
  const { code, stdout } = await lockstep(...argv, '--json');
  return { code, document: comparable(stdout) };
}

/** A document without durations, rates and paths. */
function comparable(text: string): unknown {
  return JSON.parse(text, (key, value: unknown) => {
    const differs = ['eventsPerSecond', 'virtualPerReal', 'realMs', 'files', 'rerun', 'replay', 'page'];
    const isPath = ['scenario', 'trace', 'report'].includes(key) && String(value).includes('/');
    return differs.includes(key) || isPath ? undefined : value;
  });
}

beforeEach(() => {
  vi.spyOn(console, 'log').mockReturnValue();
});
afterEach(() => {
  vi.restoreAllMocks();
  rmSync(folder, { recursive: true, force: true });
});

describe('the shards of a gate', () => {
  it('merge into the same JSON output as a single run and as the command, in any order', async () => {
    const options = { seed: 55, runs: 16 };
    const problem = await said(lock, options, 1, 1);
    expect(problem).toMatch(/^VIOLATED {2}lock: 16 runs \(seeds 55\.\.70\), 1 failure/);
    const whole = await documentOf('merge', folder);
    expect(whole.code).toBe(1);
    rmSync(folder, { recursive: true });
    for (let number = 16; number >= 1; number -= 1) await said(lock, options, number, 16);
    const parts = partFiles();
    expect(parts).toHaveLength(16);
    expect(await documentOf('merge', ...parts)).toEqual(whole);
    const campaign = ['--system', './examples/lock.ts', '--seeds', '55..70', '--jobs', '1', '--out', folder];
    expect(await documentOf(...campaign)).toEqual(whole);
  });

  it('need not exercise every property, which merge checks instead', async () => {
    const idle = counting(999, 999);
    for (const number of [1, 2]) expect(await said(idle, { runs: 4 }, number, 2)).toBeNull();
    const { code, stdout } = await lockstep('merge', ...partFiles());
    expect(stdout).toContain('no-node-counts-beyond-999 was never exercised');
    expect(code).toBe(4);
  });

  it('can outnumber the seeds', async () => {
    expect(await said(counting(0), { seed: 9, runs: 1 }, 1, 1)).toContain('seed 9');
    const whole = await documentOf('merge', ...partFiles());
    rmSync(folder, { recursive: true });
    const complaints = [];
    for (const number of [1, 2, 3]) complaints.push(await said(counting(0), { seed: 9, runs: 1 }, number, 3));
    expect(complaints).toEqual([null, null, expect.stringContaining('VIOLATED')]);
    expect(await documentOf('merge', ...partFiles())).toEqual(whole);
  });

  it('name the test in their commands if only the test has the system', async () => {
    const problem = await said(counting(0), { seed: 5, runs: 3 }, 2, 3);
    const test = "npx vitest run examples/lock.slow.test.ts -t 'a gate in parts'";
    expect(problem).toContain(`retest     LOCKSTEP_GATE_SEED=7 LOCKSTEP_GATE_RUNS=3 ${test}\n`);
    expect(problem).toMatch(/^ {2}replay {5}LOCKSTEP_REPLAY=\S+\/shrunk\/trace\.jsonl npx vitest run /m);
  });

  it('are kept apart from those of other gates, even of the same name', async () => {
    const others = [WHERE, { ...WHERE, id: '1_1' }, { ...WHERE, test: 'another gate', id: '1_2' }];
    for (const number of [2, 1])
      for (const [most, where] of [999, 0, 999].map((each, at) => [each, others[at]] as const))
        await said(counting(most), { runs: 2 }, number, 2, where);
    const another = directoryOf({ ...WHERE, test: 'another gate' });
    const parts = [...partFiles(), ...partFiles(another)];
    expect(parts).toHaveLength(6);
    const junit = join(folder, 'junit.xml');
    const { code, stdout } = await lockstep('merge', ...parts, '--quiet', '--junit', junit);
    const name = 'examples/lock.slow.test.ts > a gate in parts';
    expect(stdout.split('\n').filter((line) => line.startsWith('examples/'))).toEqual([
      name,
      `${name} (2)`,
      'examples/lock.slow.test.ts > another gate',
    ]);
    expect(stdout.match(/^(PASSED|VIOLATED) /gm)).toHaveLength(3);
    expect(code).toBe(1);
    expect(readFileSync(junit, 'utf8').match(/<testsuite name="[^"]*"/g)).toHaveLength(3);
    expect((await documentOf('merge', ...parts)).document).toMatchObject({
      campaigns: [{ seeds: { done: 2 } }, { gate: `${name} (2)` }, { verdict: 'passed' }],
    });
    const missing = await lockstep('merge', ...parts.slice(0, -1));
    expect(missing.stderr).toContain('another gate: 1 of 2 shards are missing: 2');
    rmSync(another, { recursive: true });
  });

  it('require a number of runs', async () => {
    expect(await said(counting(999), { budget: '1s' }, 1, 2)).toMatch(
      /^LOCKSTEP_SHARD divides a number of runs/,
    );
    expect(await said(counting(999), { runs: 2, exercise: ['counts'] }, 1, 2)).toMatch(
      /^exercise names 'counts', which is no property of /,
    );
  });
});
