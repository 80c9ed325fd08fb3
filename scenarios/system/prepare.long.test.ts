import { describe, expect, it } from 'vitest';
import { MINUTE, createWorld, run } from '../../sim/index.ts';
import type { RunResult } from '../../sim/index.ts';
import { SCENARIO_NAMES } from '../testing/scenario-files.ts';
import { generateRun } from '../runs/generate/generate-run.ts';
import type { GeneratedRun } from '../runs/generate/generated-run.ts';
import type { Scenario } from '../input/file/scenario.ts';
import { openScenario } from '../runs/generate/testing/open-scenario.ts';
import { prepare } from './prepare.ts';
import { asController, asMember } from '../nodes/raft-cluster/types.ts';

const chaos = openScenario('swarm');

function exercised(result: RunResult, id: string): number {
  return result.properties.find((property) => property.id === id)?.exercised ?? 0;
}

describe('a generated run (C2)', () => {
  it('has the same hash every time, even after a round trip through JSON', () => {
    for (const seed of [1, 2, 'a text']) {
      const generated = generateRun(chaos, seed, { duration: MINUTE });
      const replayed = JSON.parse(JSON.stringify(generated)) as GeneratedRun;
      const first = run(prepare(generated));
      expect(run(prepare(generated)).hash).toBe(first.hash);
      expect(run(prepare(replayed)).hash).toBe(first.hash);
    }
  });

  it('has a different hash for every seed', () => {
    const hashes = Array.from({ length: 20 }, (_, seed) => {
      return run(prepare(generateRun(chaos, seed, { duration: MINUTE / 6 }))).hash;
    });
    expect(new Set(hashes).size).toBe(hashes.length);
  });

  it("checks the scenario's properties, or those that are selected instead", () => {
    const generated: GeneratedRun = {
      ...generateRun(chaos, 1, { duration: MINUTE / 6 }),
      properties: ['log-matching', 'vote-sound'],
    };
    const ids = (result: RunResult) => result.properties.map(({ id }) => id).sort();
    // The simulator always checks that no process crashes.
    expect(ids(run(prepare(generated)))).toEqual(['log-matching', 'no-crash', 'no-storm', 'vote-sound']);
    expect(ids(run(prepare(generated, ['leader-returns'])))).toEqual([
      'leader-returns',
      'no-crash',
      'no-storm',
    ]);
  });
});

describe('a scenario that simulates either system', () => {
  it('accepts a property of controllers, which is ignored if the seed draws plain members', () => {
    const short = { duration: MINUTE / 6 };
    const seeds = [1, 2, 3, 4, 5, 6, 7, 8];
    const plain = seeds
      .map((seed) => generateRun(chaos, seed, short))
      .filter((generated) => generated.controller === undefined);
    const [generated] = plain;
    if (generated === undefined || plain.length === seeds.length)
      throw new Error('these seeds draw one system only');
    const { verdict, properties } = run(prepare(generated, ['join-order', 'log-matching']));
    expect(verdict).toBe('passed');
    expect(properties.map(({ id }) => id)).not.toContain('join-order');
    expect(properties.map(({ id }) => id)).toContain('log-matching');
  });
});

describe('a node with settings of its own', () => {
  it('runs with them, while the other nodes use the shared settings', () => {
    const scenario: Scenario = {
      name: 'x',
      summary: 'y',
      cluster: { nodes: [3, 3], perNode: { ctrl2: { raft: { trailingLogs: [7, 7], maxPending: [2, 2] } } } },
    };
    const world = createWorld(prepare(generateRun(scenario, 1, { duration: MINUTE / 6 })));
    for (let i = 0; i < 20; i++) world.step();
    const optionsOf = (node: number) => asMember(world.view.state(node))?.fixed.options;
    expect(optionsOf(1)).toMatchObject({ trailingLogs: 7, maxPending: 2, maxInflight: 16 });
    for (const other of [0, 2])
      expect(optionsOf(other)).toMatchObject({ trailingLogs: 500, maxPending: 256 });
  });

  it('can override the shared preferred-leader setting', () => {
    const scenario: Scenario = {
      name: 'x',
      summary: 'y',
      system: 'controllers',
      cluster: {
        nodes: [3, 3],
        config: { raft: { preferredLeader: true } },
        perNode: { ctrl2: { raft: { preferredLeader: false } } },
      },
    };
    const world = createWorld(prepare(generateRun(scenario, 1, { duration: MINUTE / 6 })));
    for (let i = 0; i < 20; i++) world.step();
    const isPreferred = (node: number) =>
      asController(world.view.state(node))?.fixed.settings.preferredLeader;
    expect([0, 1, 2].map(isPreferred)).toEqual([true, false, true]);
  });
});

describe('a network with limited bandwidth', () => {
  it('delays messages in proportion to their size', () => {
    const scenario: Scenario = { ...openScenario('calm'), cluster: { nodes: [3, 3] } };
    const wide = run(prepare(generateRun(scenario, 1, { duration: MINUTE })));
    const network = { latency: [1_000, 20_000] as const, bandwidth: 5_000 };
    const narrow = run(prepare(generateRun({ ...scenario, network }, 1, { duration: MINUTE })));
    expect(wide.verdict).toBe('passed');
    expect(narrow.verdict).toBe('passed');
    expect(narrow.hash).not.toBe(wide.hash);
  });
});

describe.each(SCENARIO_NAMES)('the scenario %s', (name) => {
  // The gate also runs the scenario's campaigns.
  it('passes its first seed', () => {
    expect(run(prepare(generateRun(openScenario(name), 1))).violation).toBeNull();
  });
});

describe('the swarm scenario', () => {
  it('has runs of all lengths up to five virtual minutes, most with leader failures and healed partitions', () => {
    const runs = Array.from({ length: 24 }, (_, seed) => generateRun(chaos, seed));
    const lengths = runs.map(({ span }) => span.chaos).toSorted((a, b) => a - b);
    expect(lengths[0]).toBeGreaterThanOrEqual(MINUTE / 3);
    expect(lengths[12]).toBeLessThan(MINUTE);
    expect(lengths.at(-1)).toBeGreaterThan(2 * MINUTE);
    const results = runs.map((each) => run(prepare(each)));
    const falls = results.filter((result) => exercised(result, 'leader-fell') > 0);
    const heals = results.filter((result) => exercised(result, 'partition-healed') > 0);
    expect(falls.length).toBeGreaterThanOrEqual(18);
    expect(heals.length).toBeGreaterThanOrEqual(18);
  });
});

describe('the calm scenario', () => {
  it('keeps its first leader, and has no truncated log, unknown outcome or retry', () => {
    const calm = openScenario('calm');
    for (let seed = 1; seed <= 10; seed++) {
      const result = run(prepare(generateRun(calm, seed)));
      expect(result.verdict).toBe('passed');
      for (const id of [
        'leader-changed',
        'leader-fell',
        'log-truncated',
        'outcome-unknown',
        'command-retried',
      ]) {
        expect(exercised(result, id), `${id} with seed ${seed}`).toBe(0);
      }
      expect(exercised(result, 'leader-stays')).toBeGreaterThan(0);
    }
  });
});
