import type { DefinedSystem } from '../sim/index.ts';
import { FAMILIES } from './mutants/families.ts';
import type { ClusterRelease } from './nodes/releases/release.ts';
import { clusterSystem } from './system/cluster-system.ts';
import { scenarioForm } from './system/scenario-form.ts';

/** Returns the built-in system. With the controllers of an earlier commit, it can also run upgrades from those. */
export function builtInCluster(release?: ClusterRelease): DefinedSystem {
  return clusterSystem({
    form: scenarioForm,
    scenarios: 'scenarios',
    knownBugs: { folder: 'scenarios/mutants', families: FAMILIES },
    ...(release && { release }),
  });
}

/** The system that comes with Lockstep: a cluster of controllers, or of plain Raft members, with its clients. */
export default builtInCluster();
