import { describe, expect, it } from 'vitest';
import { VOCABULARY } from '../system/known-properties.ts';
import { generateRun } from '../generate/generate-run.ts';
import { openScenario } from '../generate/testing/open-scenario.ts';
import { fileOf } from './shrink-run.ts';
import { frozen } from './freeze.ts';

const SEEDS = Array.from({ length: 12 }, (_, index) => index + 1);

describe('a scenario with everything in it that a seed has drawn', () => {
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
  ])('gives the same run with that seed (%s)', (name) => {
    const scenario = openScenario(name);
    for (const seed of SEEDS) {
      const generated = generateRun(scenario, seed);
      const again = generateRun(frozen(scenario, generated, 'log-matching'), seed);
      // What the seed drew is stated now, the timeouts included: they are no longer judged as drawn.
      const { skipped, ...plan } = generated.plan;
      expect(skipped === undefined || skipped.length > 0).toBe(true);
      // Which faults the file states is for the report alone.
      expect({ ...again, stated: undefined }).toEqual({
        ...generated,
        drawnTimeouts: undefined,
        stated: undefined,
        plan,
        properties: ['log-matching'],
      });
    }
  });

  it('draws no more settings, faults and requests with another seed', () => {
    const scenario = openScenario('swarm');
    for (const seed of SEEDS) {
      const still = frozen(scenario, generateRun(scenario, seed), 'log-matching');
      expect(generateRun(still, 'another')).toEqual({ ...generateRun(still, seed), seed: 'another' });
    }
  });

  it('can be written to a file and read back', () => {
    const scenario = openScenario('swarm');
    for (const seed of SEEDS.slice(0, 4)) {
      const candidate = { scenario: frozen(scenario, generateRun(scenario, seed), 'log-matching'), seed };
      expect(fileOf(candidate, VOCABULARY)).toContain('requests:');
    }
  });
});
