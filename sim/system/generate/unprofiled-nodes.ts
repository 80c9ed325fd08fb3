import type { ProgramProfile } from '../../runs/input/calibration.ts';
import type { ConfiguredSystem } from '../definition/configured-system.ts';

/**
 * Adapts a profile to the nodes of one run. The profiled run may have had other settings. A node that it lacked is assumed to
 * do everything that a fault can be aimed at, because a fault without an effect is better than one that is left out.
 */
export function profileFor(
  profile: ProgramProfile,
  { servers, databases }: Pick<ConfiguredSystem, 'servers' | 'databases'>,
): ProgramProfile {
  const { nodes, syncing, changing = [], connecting = [], dependencies = [] } = profile;
  const added = servers.filter((node) => nodes?.includes(node) === false);
  if (added.length === 0) return profile;
  const programs = added.filter((node) => !databases.includes(node));
  return {
    ...profile,
    syncing: [...syncing, ...programs],
    changing: [...changing, ...programs],
    connecting: [...connecting, ...programs],
    dependencies: [...dependencies, ...added],
  };
}
