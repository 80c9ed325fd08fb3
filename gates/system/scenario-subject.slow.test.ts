import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { RACE_SCENARIO, raceSystem } from '../../runner/shrink/testing/race.ts';
import { Sandbox } from '../../cli/testing/sandbox.ts';
import { codeDigest } from './code-digest.ts';
import { runGate } from './system-gate.ts';
import type { SystemGate } from './system-gate.ts';

/**
 * Returns the error message of a gate over a scenario, or null if it passes. `overridden` is the number of
 * runs that the environment sets.
 */
function said(
  scenario: string,
  options: SystemGate,
  overridden: number | null = null,
): Promise<string | null> {
  const overrides = { replay: null, seed: null, runs: overridden, shard: null };
  return runGate(scenario, options, overrides, { file: 'scenarios/calm.test.ts', test: 'a gate' });
}

describe('a gate over a scenario', () => {
  it('requires no property to be exercised if it has a single run, as a regression test does', async () => {
    const sandbox = new Sandbox();
    onTestFinished(() => sandbox.remove());
    // Nobody contests the election of a single node.
    const alone = join(sandbox.directory, 'alone.yaml');
    writeFileSync(
      alone,
      'name: alone\nsummary: one node\ncluster: { nodes: 1 }\nduration: 20s\nproperties: all\nexercise: [election-contested]\n',
    );
    const complaint = ' election-contested was never exercised';

    expect(await said(alone, { runs: 1 })).toBeNull();
    expect(await said(alone, { runs: 1, exercise: ['election-contested'] })).toContain(complaint);
    // A single run that comes from the environment does not make it a regression test.
    expect(await said(alone, { runs: 9 }, 1)).toContain(complaint);
  });

  it('finds the scenario file beside the test', async () => {
    expect(await said('./calm.yaml', { runs: 1 })).toBeNull();
    expect(await said('./clam.yaml', { runs: 1 })).toContain('there is no such file');
  });
});

describe('a gate over a scenario that another simulator has shrunk', () => {
  /** Writes the scenario beside a system, and returns its path. */
  function stored(system: string, scenario = RACE_SCENARIO): string {
    const sandbox = new Sandbox();
    onTestFinished(() => {
      sandbox.remove();
      vi.restoreAllMocks();
    });
    writeFileSync(join(sandbox.directory, 'race.ts'), system);
    writeFileSync(join(sandbox.directory, 'stored.yaml'), scenario);
    return join(sandbox.directory, 'stored.yaml');
  }

  it('fails if the bug still occurs with other timings, also in the first shard', async () => {
    const file = stored(raceSystem(1020, 1400));
    expect(await said(file, { runs: 1 })).toMatch(
      /code has changed since this scenario was shrunk[^]*VIOLATED {2}no-race/,
    );
    vi.spyOn(console, 'log').mockReturnValue();
    const overrides = { replay: null, seed: null, runs: null, shard: { number: 1, of: 2 } };
    const location = { file: 'scenarios/calm.test.ts', test: 'a shard' };
    expect(await runGate(file, { runs: 1 }, overrides, location)).toContain('VIOLATED  no-race');
  });

  it('makes the number of nearby runs that a kept test asks for, even if the same code has shrunk it', async () => {
    const line = `shrunkWith: { simulator: '${codeDigest()}', property: no-race }`;
    const file = stored(raceSystem(1020, 1400), RACE_SCENARIO + line);
    expect(await said(file, { runs: 1, nearbyRuns: 10, shrinkFor: '100ms' })).toContain('VIOLATED  no-race');
    expect(await said(file, { runs: 1, nearbyRuns: 0 })).toBeNull();
  });

  it('passes with one line once it is fixed', async () => {
    const log = vi.spyOn(console, 'log').mockReturnValue().mockClear();

    expect(await said(stored(raceSystem(1, 0)), { runs: 1 })).toBeNull();

    expect(log.mock.calls).toEqual([[expect.stringMatching(/^PASSED .*absent from 15 further runs$/)]]);
  });
});
