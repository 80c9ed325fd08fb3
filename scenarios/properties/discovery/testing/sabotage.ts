import { MINUTE } from '../../../../sim/index.ts';
import type { RunResult } from '../../../../sim/index.ts';
import { generateRun } from '../../../runs/generate/generate-run.ts';
import { openScenario } from '../../../runs/generate/testing/open-scenario.ts';
import { prepare } from '../../../system/prepare.ts';
import { runWithSabotage } from '../../../testing/with-sabotage.ts';
import type { Sabotage } from '../../../testing/with-sabotage.ts';
import type { DiscoveryKeys } from '../../../input/file/section-schemas.ts';

const HOUR = 60 * MINUTE;

/** Returns the number of a controller's timer. */
export function timerNamed(name: string): number {
  const [first] = prepare(generateRun(openScenario('lying-discovery'), 1)).system.nodes;
  return first?.process.timers.indexOf(name) ?? -1;
}

/** Runs blank controllers without faults but with altered effects, and checks only the given properties. */
export function runSabotaged(
  properties: readonly string[],
  sabotage: Sabotage,
  discovery: DiscoveryKeys = { seeds: 'all' },
): RunResult {
  const calm = openScenario('lying-discovery');
  const chaos = { kinds: { isolate: 1 }, every: [HOUR, HOUR] as const };
  const scenario = { ...calm, chaos, discovery, cluster: { ...calm.cluster, nodes: [3, 3] as const } };
  return runWithSabotage(prepare(generateRun(scenario, 1, { duration: 4 * MINUTE }), properties), sabotage);
}
