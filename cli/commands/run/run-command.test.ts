import { readFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { runDocumentSchema } from '../../../reports/testing/document-schemas.ts';
import { FakeBackend } from '../../testing/fake-backend.ts';
import { Sandbox } from '../../testing/sandbox.ts';

let sandbox: Sandbox;
let bench: FakeBackend;

beforeEach(() => {
  sandbox = new Sandbox();
  bench = new FakeBackend();
});
afterEach(() => {
  sandbox.remove();
});

const run = (...argv: string[]): Promise<number> => sandbox.run(bench, ...argv);
const document = (): unknown => JSON.parse(sandbox.stdout);

describe('one run (C5)', () => {
  it('passes with exit code 0 and a report, and leaves no file', async () => {
    expect(await run('--seed', '42')).toBe(0);
    expect(sandbox.stdout).toMatch(/^PASSED {2}chaos, seed 42: 5 nodes/);
    expect(sandbox.stderr).toBe('');
    expect(readdirSync(sandbox.directory)).toEqual([]);
    expect(bench.runs).toEqual([{ seed: 42, traced: false }]);
  });

  it('ends with the next command in at most 20 lines of 80 columns, preceded by its tables with --verbose', async () => {
    bench.required = ['lease-sound', 'leader-fell'];
    await run('--seed', '42', '--nodes', '3');
    const summary = sandbox.stdout;
    expect(summary).toMatch(/^ {2}✓ one-leader-per-term +1,128 checks$/m);
    expect(summary).toMatch(/^ {2}– lease-sound +not exercised$/m);
    expect(summary).not.toContain('a campaign must also exercise');
    expect(summary).toMatch(/\n {2}next {7}npm run sim -- --seeds 1\.\.200 --nodes 3\n$/);
    const lines = summary.split('\n');
    expect(lines.length).toBeLessThanOrEqual(20);
    expect(Math.max(...lines.map((line) => line.length))).toBeLessThanOrEqual(80);
    await run('--seed', '42', '--nodes', '3', '--verbose');
    expect(sandbox.stdout).toMatch(/^Invariants \(times checked\)/);
    expect(sandbox.stdout).toMatch(/ a campaign must also exercise lease-sound$/m);
    expect(sandbox.stdout.endsWith(`\n\n${summary}`)).toBe(true);
  });

  it('draws a seed and prints it first', async () => {
    expect(await run()).toBe(0);
    expect(sandbox.stdout).toMatch(/^seed 8675309 \(random\)\nPASSED {2}chaos, seed 8675309/);
  });

  it('notes that --seed treats a range as the text of a single seed', async () => {
    expect(await run('--seed', '1..5')).toBe(0);
    expect(sandbox.stdout).toContain("one run with the seed '1..5'; for a campaign, write --seeds 1..5");
  });

  it('passes the options to the scenario', async () => {
    await run(
      '--seed',
      '1',
      '--scenario',
      'calm',
      '--nodes',
      '3',
      '--duration',
      '90s',
      '--properties',
      'a,b',
    );
    expect(bench.opened).toMatchObject({
      nameOrPath: 'calm',
      changes: { nodes: 3, durationMicros: 90_000_000, properties: ['a', 'b'] },
    });
  });

  it('writes the trace on request', async () => {
    expect(await run('--seed', '42', '--trace', '--out', 'deep/down')).toBe(0);
    const path = join(sandbox.directory, 'deep/down/chaos-42/trace.jsonl');
    expect(readFileSync(path, 'utf8')).toMatch(/^\{"schema":1\}\n[^]*"verdict"[^]*\n$/);
    expect(readdirSync(join(sandbox.directory, 'deep/down/chaos-42'))).toEqual(['trace.jsonl']);
    expect(bench.runs).toEqual([{ seed: 42, traced: true }]);
  });

  it('prints only the verdict with --quiet', async () => {
    expect(await run('--seed', '42', '--quiet')).toBe(0);
    expect(sandbox.stdout).toBe('passed  chaos, seed 42  hash 00c0ffee12345678\n');
  });

  it('prints one JSON document that matches the schema', async () => {
    expect(await run('--seed', '42', '--json')).toBe(0);
    expect(runDocumentSchema.parse(document())).toMatchObject({
      scenario: 'chaos',
      seed: 42,
      verdict: 'passed',
      virtualMs: 330_000,
      nodes: 5,
      plan: { faults: 1 },
      files: {},
    });
    expect(sandbox.stdout.trimEnd()).not.toContain('\n');
    expect(sandbox.stderr).toBe('');
  });

  it('keeps the note about a random seed out of the JSON output', async () => {
    await run('--json');
    expect(document()).toMatchObject({ seed: 8_675_309 });
    expect(sandbox.stderr).toBe('seed 8675309 (random)\n');
  });

  it('uses colours on a terminal, unless NO_COLOR is set', async () => {
    sandbox.isTerminal = true;
    await run('--seed', '42');
    expect(sandbox.stdout).toContain('\u001b[32m');
    sandbox.environment = { NO_COLOR: '1' };
    await run('--seed', '42');
    expect(sandbox.stdout).not.toContain('\u001b');
    await run('--help');
    expect(sandbox.stdout).not.toContain('\u001b');
  });
});
