import { describe, expect, it } from 'vitest';
import { simplerFaults, SECOND } from '../../../sim/index.ts';
import type { TimedFault } from '../../../sim/index.ts';
import { VOCABULARY } from '../../system/known-properties.ts';
import { generateRun } from '../generate/generate-run.ts';
import { openScenario } from '../generate/testing/open-scenario.ts';
import { parseScenario } from '../../input/file/parse-scenario.ts';
import { printScenario } from '../../input/file/scenario-schema.ts';
import type { Scenario } from '../../input/file/scenario.ts';
import { otherSeeds } from './candidate.ts';
import { removeTime, suffixFrom, unlimitedWaits } from './times.ts';

const SEEDS = Array.from({ length: 4 }, (_, index) => index + 1);

/** The first few generated faults of each kind with the given fields. */
function generatedFaults(): TimedFault[] {
  const found = new Map<string, TimedFault[]>();
  for (const name of ['chaos', 'isolation', 'one-way', 'lost-disks']) {
    const scenario = openScenario(name);
    for (const timed of SEEDS.flatMap((seed) => generateRun(scenario, seed).plan.faults)) {
      const shape = `${Object.keys(timed.fault).sort().join(' ')} ${timed.fault.kind}`;
      const alike = found.get(shape) ?? [];
      if (alike.length < 2) found.set(shape, [...alike, timed]);
    }
  }
  return [...found.values()].flat();
}

describe('the faults that the shrinker has simplified', () => {
  it('survive a round trip through a file', () => {
    const { cluster, duration = [0, 0] } = openScenario('swarm');
    const generated = generatedFaults();
    expect(new Set(generated.map(({ fault }) => fault.kind)).size).toBeGreaterThan(10);
    for (const timed of generated) {
      const simpler = [...simplerFaults(timed, duration[1])];
      const faults = [timed, ...simpler].toSorted((a, b) => a.at - b.at);
      const scenario: Scenario = {
        name: 'x',
        summary: 'y',
        cluster: { ...cluster, nodes: [99, 99] },
        duration,
        faults,
      };
      const parsed = parseScenario('x.yaml', printScenario(scenario), VOCABULARY);
      if (!parsed.ok) throw new Error(JSON.stringify(parsed.problems[0]));
      expect(parsed.scenario.faults).toStrictEqual(faults);
    }
  });
});

const story: Scenario = {
  name: 'x',
  summary: 'y',
  cluster: { nodes: [5, 5] },
  duration: [60 * SECOND, 60 * SECOND],
  faults: [
    { at: 10 * SECOND, fault: { kind: 'crash', node: 'ctrl1', for: SECOND } },
    { at: 50 * SECOND, fault: { kind: 'isolate', node: 'ctrl2', for: 3 * SECOND } },
  ],
};

describe('the last actions of a scenario, run on their own by the shrinker,', () => {
  it('can be moved to any start time, and keep their durations', () => {
    const last = suffixFrom(story, 50 * SECOND, 2 * SECOND);
    expect(last.faults).toEqual([
      { at: 2 * SECOND, fault: { kind: 'isolate', node: 'ctrl2', for: 3 * SECOND } },
    ]);
    expect(last.duration).toEqual([12 * SECOND, 12 * SECOND]);
  });

  it('are tried with more seeds the shorter their run is', () => {
    const draws = otherSeeds(24, 600);
    expect([...draws({ scenario: story, seed: 'a' })]).toHaveLength(2);
    const last = suffixFrom(story, 50 * SECOND, 0);
    expect([...draws({ scenario: last, seed: 'a' })]).toHaveLength(12);
  });
});

it('removing time moves a fault that waits for a state, and keeps its state and duration', () => {
  const waiting = { at: 9, after: { state: 'join-bind' }, fault: { kind: 'crash', node: '@peer', for: 5 } };
  const { faults } = removeTime({ name: 'a', summary: 'a', duration: [20, 20], faults: [waiting] }, 2, 10);
  expect(faults).toEqual([{ ...waiting, at: 2 }]);
});

it('the actions that wait for a state lose their time limits at once, and keep their delays', () => {
  const waiting = (after: object) => ({ at: 0, after, fault: { kind: 'crash', node: '@actor' } });
  const faults = [waiting({ state: 'a', within: SECOND }), waiting({ state: 'b', delay: 5, within: SECOND })];
  const proposed = unlimitedWaits({ candidate: { scenario: { faults }, seed: 1 } } as never).next().value;
  expect(proposed).toEqual({
    scenario: { faults: [waiting({ state: 'a' }), waiting({ state: 'b', delay: 5 })] },
    seed: 1,
  });
});
