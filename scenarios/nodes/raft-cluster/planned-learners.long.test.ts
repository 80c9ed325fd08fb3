import { describe, expect, it } from 'vitest';
import { asController } from './types.ts';
import { createWorld } from '../../../sim/index.ts';
import { VOCABULARY } from '../../system/known-properties.ts';
import { generateRun } from '../../runs/generate/generate-run.ts';
import { openScenario } from '../../runs/generate/testing/open-scenario.ts';
import { parseScenario } from '../../input/file/parse-scenario.ts';
import type { Scenario } from '../../input/file/scenario.ts';
import { prepare } from '../../system/prepare.ts';

function scenarioOf(cluster: string, faults: readonly string[]): Scenario {
  const lines = [
    'name: learners',
    'summary: nodes join as learners',
    'system: controllers',
    `cluster: ${cluster}`,
    'workload: { clients: 1, rate: 1/s }',
    'duration: 60s',
    'faults:',
    ...faults.map((fault) => `  - ${fault}`),
  ];
  const parsed = parseScenario('learners.yaml', lines.join('\n'), VOCABULARY);
  if (!parsed.ok) throw new Error(JSON.stringify(parsed.problems));
  return parsed.scenario;
}

/** Returns the learners that the first controller lists at the end. */
function learnersOf(scenario: Scenario, seed = 1): readonly number[] {
  const world = createWorld(prepare(generateRun(scenario, seed)));
  while (world.step());
  expect(world.result().violation).toBeNull();
  const members = asController(world.view.state(0))?.raft.configuration.members ?? [];
  return members.filter(({ suffrage }) => suffrage === 'learner').map(({ id }) => id);
}

describe('a controller that the plan joins as a learner (S0.3)', () => {
  it("joins as a learner and stays one, although it finds the cluster before the operator's request", () => {
    const faults = ['{ at: 10s, start: ctrl4 }', '{ at: 15s, join: { node: ctrl4, as: learner } }'];
    expect(learnersOf(scenarioOf('{ nodes: 3, spares: 1 }', faults))).toEqual([3]);
  });

  it('joins as a learner when a former member comes back with a blank disk', () => {
    const faults = [
      '{ at: 10s, remove: ctrl2 }',
      '{ at: 12s, diskWipe: { node: ctrl2, for: 1s } }',
      '{ at: 25s, join: { node: ctrl2, as: learner } }',
    ];
    expect(learnersOf(scenarioOf('{ nodes: 4 }', faults))).toEqual([1]);
  });

  it('joins as a voter if the first join does not specify a learner', () => {
    const faults = ['{ at: 10s, start: ctrl4 }', '{ at: 15s, join: { node: ctrl4 } }'];
    expect(learnersOf(scenarioOf('{ nodes: 3, spares: 1 }', faults))).toEqual([]);
  });

  it('joins as a voter where it was a member before an operator joined it as a learner', () => {
    const faults = [
      '{ at: 10s, start: ctrl4 }',
      '{ at: 20s, demote: ctrl4 }',
      '{ at: 30s, promote: ctrl4 }',
      '{ at: 40s, join: { node: ctrl4, as: learner } }',
    ];
    expect(learnersOf(scenarioOf('{ nodes: 3, spares: 1 }', faults))).toEqual([]);
  });

  it('is configured as a learner for each of the four such nodes in the scenario stress-11', () => {
    expect(learnersOf(openScenario('stress-11'), 7_700_001)).toEqual([7, 8, 9, 10]);
  });
});
