import { parseScenario } from '../../../scenarios/input/file/parse-scenario.ts';
import { generateRun } from '../../../scenarios/runs/generate/generate-run.ts';
import { asMember } from '../../../scenarios/nodes/raft-cluster/types.ts';
import type { ClusterTypes } from '../../../scenarios/nodes/raft-cluster/types.ts';
import { prepare } from '../../../scenarios/system/prepare.ts';
import { createWorld } from '../../../sim/index.ts';
import { FailoverWatch, SCHEDULE } from './leadership.ts';
import type { Belief, Failover } from './leadership.ts';

/** The only property that is checked. Campaigns check the others. */
const PROPERTY = 'one-leader-per-term';

/**
 * Isolates the leader of simulated controllers `rounds` times, with 50 to 200 ms of latency. `raft` holds the settings
 * that differ from the defaults, in YAML.
 */
export function simulatedFailovers(
  nodes: number,
  seed: number,
  rounds: number,
  raft = '',
): readonly Failover[] {
  const { first, isolation, period } = SCHEDULE;
  const text = [
    'name: failovers',
    'summary: the leader is isolated again and again',
    'system: controllers',
    `cluster: { nodes: ${nodes}, config: { raft: { ${raft} } } }`,
    'network: { latency: 50ms..200ms, order: fifo }',
    'workload: { clients: 0 }',
    `duration: ${first + rounds * period}us`,
    'recovery: 0s',
    `properties: [${PROPERTY}]`,
    'faults:',
    ...Array.from({ length: rounds }, (_, round) => {
      return `  - { at: ${first + round * period}us, isolate: '@leader', for: ${isolation}us }`;
    }),
  ].join('\n');
  const parsed = parseScenario('failovers', text, { properties: [PROPERTY] });
  if (!parsed.ok) throw new Error(`the scenario cannot be read: ${JSON.stringify(parsed.problems)}`);
  let watch: FailoverWatch<ClusterTypes> | undefined;
  const world = createWorld({
    ...prepare(generateRun(parsed.scenario, seed)),
    watch: (view) => (watch = new FailoverWatch(view, beliefOf)),
  });
  while (world.step());
  const { violation } = world.result();
  if (violation !== null) throw new Error(`seed ${seed} of the controllers violates ${violation.property}`);
  return watch?.failovers ?? [];
}

function beliefOf(state: ClusterTypes['State'] | undefined): Belief | undefined {
  const member = asMember(state);
  return member && { leads: member.role.kind === 'leader', knowsLeader: member.leader >= 0 };
}
