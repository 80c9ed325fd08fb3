import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { FAULTS, FAULT_KEYS, MILLISECOND, MINUTE, SECOND, faultKey } from '../../../../sim/index.ts';
import { drawnConfiguration } from '../../../input/configuration/configuration-schema.ts';
import { operatorVariants } from '../../../input/file/operator-schemas.ts';
import { FEATURE_NAMES } from '../../../input/file/scenario-keywords.ts';
import { statusLimitsIn } from '../../../properties/bounds.ts';
import { QUERY_KINDS } from '../../../nodes/raft-cluster/query.ts';
import type { ClusterRequest } from '../../../nodes/raft-cluster/system.ts';
import { frozenConfiguration } from '../../shrink/frozen-settings.ts';
import { settingAt, withSetting } from '../../../input/settings/paths.ts';
import { configurationFiles } from '../../../system/configuration-files.ts';
import { generateRun } from '../generate-run.ts';
import type { GeneratedRun } from '../generated-run.ts';
import { openScenario } from '../testing/open-scenario.ts';

const chaos = openScenario('chaos');
const SEEDS = Array.from({ length: 60 }, (_, index) => index + 1);
const runs = SEEDS.map((seed) => generateRun(chaos, seed));

interface JsonSchema {
  readonly properties?: Readonly<Record<string, JsonSchema>>;
  readonly description?: string;
}

/** Returns the paths of the settings in a JSON schema, without those that are only accepted. */
function settingsIn({ properties, description = '' }: JsonSchema, path: string[] = []): string[][] {
  if (/no effect/i.test(description)) return [];
  if (properties === undefined) return [path];
  return Object.entries(properties).flatMap(([key, schema]) => settingsIn(schema, [...path, key]));
}

/** The settings that no default seed varies, each with the reason. */
const FIXED = {
  'controller.heartbeat.base_timeout': 'the default scenario tests the documented value',
  'controller.heartbeat.dynamic_adjustment': 'the default scenario tests the documented value',
  'controller.state_sync_interval': 'the default scenario tests the documented value',
  'controller.heartbeat.state_sync_interval': 'another spelling of the same',
  'controller.forwarding': "OpenZiti's followers always forward",
  'raft.preferredLeader': 'it is drawn for single nodes',
  additionalTrustDomains: 'only a real controller has certificates',
  events: 'it is checked, but not simulated',
  v: 'it is the version of the file format',
};

describe('the seeds of the default scenario', () => {
  it('vary every setting of a controller, except the documented ones of the status', () => {
    const frozen = runs.map((run) => ({ ...chaos, cluster: { config: frozenConfiguration(run) } }));
    const valuesOf = (path: string[]) =>
      frozen.map((each) => JSON.stringify(settingAt(each, ['cluster', 'config', ...path])));
    const constant = settingsIn(drawnConfiguration.jsonSchema())
      // `cluster` is another name of `raft`.
      .filter((path) => path[0] !== 'cluster' && new Set(valuesOf(path)).size === 1)
      .map((path) => path.join('.'));
    expect(new Set(constant)).toEqual(new Set(Object.keys(FIXED)));
  });

  it('have preferred leaders, seeds, both discovery services and a balancer in some runs only', () => {
    const shareOf = (has: (run: GeneratedRun) => unknown) => runs.filter(has).length / runs.length;
    const shares = {
      preferredLeaders: shareOf(({ controller }) => controller.preferredLeaders > 0),
      fewSeeds: shareOf(({ discovery }) => discovery?.seeds.some(({ length }) => length === 0)),
      dns: shareOf(({ discovery }) => discovery?.services.includes('dns')),
      registry: shareOf(({ discovery }) => discovery?.services.includes('registry')),
      balancer: shareOf(({ balancer }) => balancer !== undefined),
    };
    expect(Object.entries(shares).filter(([, share]) => share === 0 || share === 1)).toEqual([]);
  });

  it("send every kind of an operator's request", () => {
    const sent = new Set(
      runs.flatMap(({ plan }) => plan.requests.map(({ body }) => (body as ClusterRequest).kind)),
    );
    const all = [...operatorVariants.map(({ key }) => key), ...QUERY_KINDS];
    expect(all.filter((kind) => !sent.has(kind))).toEqual([]);
  });

  it('inject every kind of fault, except the one that breaks leases', () => {
    const injected = new Set(runs.flatMap(({ plan }) => plan.faults.map(({ fault }) => faultKey(fault))));
    const all = FAULT_KEYS.filter((key) => FAULTS[key].scope === 'any' && FAULTS[key].isRepair !== true);
    expect(all.filter((key) => !injected.has(key))).toEqual(['suspend']);
  });

  it('have an outdated voter only if its opening leaves time for the episodes, and nothing evicts it', () => {
    const seeds = SEEDS.filter((seed) => runs[seed - 1].features.drawn.includes('outdated voter'));
    const evicting = {
      ...chaos,
      cluster: { ...chaos.cluster, config: { eviction: { after: [MINUTE, MINUTE] } } },
    };
    const others = seeds.flatMap((seed) => [
      generateRun(chaos, seed, { duration: MINUTE }),
      generateRun(evicting, seed),
    ]);

    expect(seeds).not.toEqual([]);
    expect(others.flatMap(({ features }) => features.drawn)).not.toContain('outdated voter');
  });

  it('draw every feature, except those that the trials replace, and the one that the gate adds', () => {
    const drawn = new Set(runs.flatMap(({ features }) => features.drawn));
    expect(drawn).toEqual(new Set(runs[0].features.all));
    expect(FEATURE_NAMES.filter((name) => !(name in chaos.chaos.features))).toEqual([
      'interruptedJoins',
      'missedReplacement',
      'absentVoter',
    ]);
  });

  it('have the documented settings and network, partition the cluster and isolate its leader, even in a one-minute run', async () => {
    await fc.assert(
      fc.property(fc.nat(), fc.constantFrom({}, { duration: MINUTE }, { nodes: 2 }), (seed, overrides) => {
        const { controller, options, profile, plan } = generateRun(chaos, seed, overrides);
        const limits = {
          change: 3 * SECOND,
          partialPartition: 3 * SECOND,
          slowRoundTrip: null,
        };
        expect(statusLimitsIn({ controller, options, profile })).toMatchObject(limits);
        expect(profile.network).toMatchObject({ latency: [50 * MILLISECOND, 200 * MILLISECOND], loss: 0 });
        expect(plan.faults.map(({ fault }) => fault)).toContainEqual(
          expect.objectContaining({ kind: 'isolate', node: '@leader' }),
        );
        expect(plan.faults.find(({ after, fault }) => after && fault.kind === 'partition')).toBeDefined();
        expect(plan.skipped).toBeUndefined();
      }),
      { seed: 1, numRuns: 100 },
    );
  });

  it('start with as many voters as --nodes gives', () => {
    expect(new Set(SEEDS.map((seed) => generateRun(chaos, seed, { nodes: 7 }).voters))).toEqual(new Set([7]));
  });

  it('give the trials and the random faults the same time, whatever the threshold of the warning is', () => {
    const faultsWith = (warnAfter: number) => {
      const raft = {
        warnWhenLeaderlessFor: [warnAfter, warnAfter],
        criticalWhenLeaderlessFor: [MINUTE * 5, MINUTE * 5],
      };
      const scenario = withSetting(chaos, ['cluster', 'config', 'raft'], raft);
      return SEEDS.slice(0, 10).flatMap((seed) => generateRun(scenario, seed).plan.faults).length;
    };
    expect(faultsWith(MINUTE) / faultsWith(10 * SECOND)).toBeGreaterThan(0.9);
  });

  it('draw no setting with --config', () => {
    const applied = configurationFiles.applied(chaos, 'ctrl.yaml', 'raft: { maxPending: 7 }', {});
    if (!('value' in applied)) throw new Error('the configuration is invalid');
    const settings = SEEDS.map((seed) => {
      const { options, controller, perNode } = generateRun(applied.value, seed);
      return JSON.stringify({ options, controller, perNode });
    });
    expect(new Set(settings).size).toBe(1);
    expect(JSON.parse(settings[0])).toMatchObject({
      options: { maxPending: 7, snapshotThreshold: 500 },
      controller: { eviction: { after: null }, bootstrapExpect: 0, preferredLeaders: 0 },
    });
  });
});

describe('a feature', () => {
  it('fills in only the keys that the file omits', () => {
    const always = withSetting(chaos, ['chaos', 'features'], { eviction: 1 });
    const stated = withSetting(
      always,
      ['cluster', 'config', 'eviction', 'after'],
      [40 * SECOND, 40 * SECOND],
    );
    const evictions = SEEDS.slice(0, 10).map((seed) => generateRun(stated, seed).controller.eviction);
    expect(new Set(evictions.map(({ after }) => after))).toEqual(new Set([40 * SECOND]));
    expect(new Set(evictions.map(({ minimumVoters }) => minimumVoters)).size).toBeGreaterThan(1);
  });

  it('is drawn by the same seeds if the share of another changes', () => {
    const without = withSetting(chaos, ['chaos', 'features', 'compaction'], 0);
    for (const { seed, features } of runs.slice(0, 20))
      expect(generateRun(without, seed).features.drawn).toEqual(
        features.drawn.filter((label) => label !== 'compaction'),
      );
  });
});
