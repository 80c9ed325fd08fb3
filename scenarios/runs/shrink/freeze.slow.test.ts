import { readdirSync } from 'node:fs';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { VOCABULARY } from '../../system/known-properties.ts';
import { generateRun } from '../generate/generate-run.ts';
import { openScenario } from '../generate/testing/open-scenario.ts';
import { parseScenario } from '../../input/file/parse-scenario.ts';
import { printScenario } from '../../input/file/scenario-schema.ts';
import { fileOf } from './shrink-run.ts';
import { freezeScenario } from './freeze.ts';

const NAMES = readdirSync(new URL('../..', import.meta.url)).flatMap(
  (file) => /^(.+)\.yaml$/.exec(file)?.[1] ?? [],
);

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
      // As in shrinking: without `shrunkWith`, a drawn fault would lengthen the limits once it is listed.
      const shrunkWith = { property: 'log-matching' };
      const again = generateRun({ ...freezeScenario(scenario, generated, 'log-matching'), shrunkWith }, seed);
      // The drawn timeouts are now stated, so properties no longer excuse them as drawn.
      const { skipped, ...plan } = generated.plan;
      expect(skipped === undefined || skipped.length > 0).toBe(true);
      // The lists of stated items affect only the report.
      expect({ ...again, stated: undefined, statedWaits: undefined }).toEqual({
        ...generated,
        drawnTimeouts: undefined,
        drawnSessionLimit: undefined,
        features: undefined,
        // The frozen scenario checks only its one property.
        named: undefined,
        stated: undefined,
        statedWaits: undefined,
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

  it.each(NAMES)('can be written to a file that gives the same run, for any seed of %s', async (name) => {
    const scenario = openScenario(name);
    await fc.assert(
      fc.property(fc.nat(), (seed) => {
        const frozen = freezeScenario(scenario, generateRun(scenario, seed), 'log-matching');
        // Thousands of reads and writes take long to parse, and differ only in their numbers.
        const candidate = { scenario: { ...frozen, requests: frozen.requests?.slice(0, 20) ?? [] }, seed };
        const parsed = parseScenario('frozen.yaml', printScenario(candidate.scenario), VOCABULARY);
        expect(parsed.ok ? generateRun(parsed.scenario, seed) : parsed.problems).toEqual(
          generateRun(candidate.scenario, seed),
        );
        expect(fileOf(candidate, VOCABULARY)).not.toBeNull();
      }),
      { seed: 1, numRuns: name === 'chaos' || name === 'swarm' ? 10 : 1 },
    );
  });
});
