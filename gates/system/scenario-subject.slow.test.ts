import { describe, expect, it } from 'vitest';
import { complaintAbout } from './system-gate.ts';
import type { SystemGate } from './system-gate.ts';

/** What a gate over a scenario says; null if it passes. `overridden`: the number of runs that the environment asks for. */
function said(
  scenario: string,
  options: SystemGate,
  overridden: number | null = null,
): Promise<string | null> {
  const overrides = { replay: null, seed: null, runs: overridden, shard: null };
  return complaintAbout(scenario, options, overrides, { file: 'scenarios/calm.test.ts', test: 'a gate' });
}

describe('a gate over a scenario', () => {
  it('asks for no property in its only run, as the test of a failure that is fixed', async () => {
    expect(await said('swarm', { runs: 1, seed: 42 })).toBeNull();
    const exercise = ['election-contested'];
    expect(await said('swarm', { runs: 1, seed: 42, exercise })).toContain('  election-contested: ');
    // That the environment asks for fewer runs makes no such test of it.
    expect(await said('swarm', { runs: 9, seed: 42 }, 1)).toContain('  election-contested: ');
  });

  it('finds it beside the test', async () => {
    expect(await said('./calm.yaml', { runs: 1 })).toBeNull();
    expect(await said('./clam.yaml', { runs: 1 })).toContain('there is no such file');
  });
});
