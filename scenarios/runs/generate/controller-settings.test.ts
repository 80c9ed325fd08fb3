import { describe, expect, it } from 'vitest';
import { SECOND } from '../../../sim/index.ts';
import type { Scenario } from '../../input/file/scenario.ts';
import { generateRun } from './generate-run.ts';
import type { RaftSettings } from '../../input/configuration/configuration-schema.ts';

/**
 * Returns how long a leader must stay to end a leaderless episode, for controllers with the given settings.
 */
function calmOf(raft: RaftSettings): number | undefined {
  const scenario: Scenario = {
    name: 'x',
    summary: 'y',
    system: 'controllers',
    cluster: { config: { raft } },
  };
  return generateRun(scenario, 1).controller?.leaderless.settledAfter;
}

describe('the time for which a leader must be known to end a leaderless period (S4.3, S4.5)', () => {
  it('is the configured time, and by default one election timeout', () => {
    expect(calmOf({ leaderlessEndsAfter: [2 * SECOND, 2 * SECOND] })).toBe(2 * SECOND);
    expect(calmOf({ electionTimeout: [7 * SECOND, 7 * SECOND] })).toBe(7 * SECOND);
  });
});
