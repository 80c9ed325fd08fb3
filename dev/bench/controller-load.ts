import { generateRun } from '../../scenarios/runs/generate/generate-run.ts';
import { parseScenario } from '../../scenarios/input/file/parse-scenario.ts';
import { prepare } from '../../scenarios/system/prepare.ts';
import type { ClusterTypes } from '../../scenarios/nodes/raft-cluster/types.ts';
import { MINUTE } from '../../sim/index.ts';
import type { Micros, RunSpec } from '../../sim/index.ts';

/** A cluster of controllers with the OpenZiti articles' settings and no faults. */
export interface ControllerLoad {
  readonly nodes: number;
  /** The virtual duration of one run, without its recovery phase. */
  readonly duration: Micros;
}

/**
 * Returns the scenario's YAML. Its one client is nearly idle, so the controllers' monitoring of each other
 * dominates.
 */
function scenarioOf({ nodes, duration }: ControllerLoad): string {
  return [
    'name: controllers-at-rest',
    'summary: controllers at rest with the documented settings',
    'system: controllers',
    `cluster: { nodes: ${String(nodes)} }`,
    'network: { latency: 50ms..200ms }',
    'workload: { clients: 1, rate: 0.2/s }',
    `duration: ${String(duration / MINUTE)}m`,
  ].join('\n');
}

/** Returns the specification of a run with all properties and hashing enabled. */
export function controllerSpecOf(load: ControllerLoad, seed: number): RunSpec<ClusterTypes> {
  const parsed = parseScenario('controllers-at-rest', scenarioOf(load), { properties: [] });
  if (!parsed.ok) throw new Error('the scenario of the benchmark cannot be read');
  return prepare(generateRun(parsed.scenario, seed));
}
