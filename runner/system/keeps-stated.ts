import { isDeepStrictEqual } from 'node:util';
import type { SystemInput } from '../../sim/index.ts';
import type { SystemScenario } from './system-scenario.ts';

/**
 * Whether a shrunk input has the original's settings, network, disks and clocks, as far as the scenario states them. An
 * objective asks whether these are good enough, so it means nothing that others miss it too.
 */
export function keepsStated(scenario: SystemScenario, shrunk: SystemInput, original: SystemInput): boolean {
  const statedIn = ({ settings, profile }: SystemInput): readonly unknown[] => [
    Object.keys(scenario).map((key) => settings?.[key]),
    scenario.network && profile.network,
    scenario.disk && profile.disk,
    scenario.clocks && profile.clocks,
  ];
  return isDeepStrictEqual(statedIn(shrunk), statedIn(original));
}
