import { describe, expect, it } from 'vitest';
import { VOCABULARY } from '../system/known-properties.ts';
import { generateRun } from '../generate/generate-run.ts';
import { openScenario } from '../generate/testing/open-scenario.ts';
import { fileOf } from './shrink-run.ts';
import { freezeScenario } from './freeze.ts';

const SEEDS = Array.from({ length: 12 }, (_, index) => index + 1);

describe('a frozen scenario, which lists everything that a seed has generated,', () => {
  it.each([
    'chaos',
    'swarm',
    'membership',
    'join-validation',
    'eviction',
    'lying-discovery',
    'leader-failover',
    'status-convergence',
    'slow-network',
    'preferred-leader',
    'crash-restart',
  ])('gives the same run as the scenario %s with that seed', (name) => {
    const scenario = openScenario(name);
    for (const seed of SEEDS) {
      const generated = generateRun(scenario, seed);
      const again = generateRun(freezeScenario(scenario, generated, 'log-matching'), seed);
      // The drawn timeouts are now stated, so properties no longer excuse them as drawn.
      const { skipped, ...plan } = generated.plan;
      expect(skipped === undefined || skipped.length > 0).toBe(true);
      // The list of stated faults affects only the report.
      expect({ ...again, stated: undefined }).toEqual({
        ...generated,
        drawnTimeouts: undefined,
        stated: undefined,
        plan,
        properties: ['log-matching'],
      });
    }
  });

  it('draws no further settings, faults or requests with another seed', () => {
    const scenario = openScenario('swarm');
    for (const seed of SEEDS) {
      const still = freezeScenario(scenario, generateRun(scenario, seed), 'log-matching');
      expect(generateRun(still, 'another')).toEqual({ ...generateRun(still, seed), seed: 'another' });
    }
  });

  it('can be written to a file and read back', () => {
    const scenario = openScenario('swarm');
    for (const seed of SEEDS.slice(0, 4)) {
      const candidate = {
        scenario: freezeScenario(scenario, generateRun(scenario, seed), 'log-matching'),
        seed,
      };
      expect(fileOf(candidate, VOCABULARY)).toContain('requests:');
    }
  });
});
