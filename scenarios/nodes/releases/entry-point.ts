/** The file that defines the nodes. A commit without it is too old for an upgrade. */
const NODES = 'scenarios/nodes/raft-cluster/system.ts';

/** Where a commit has what an upgrade needs, as paths from its root. */
export const RELEASE_FILES = {
  nodes: NODES,
  /** The module that exports its `ClusterRelease`. */
  entryPoint: 'scenarios/nodes/releases/release.ts',
  /** In the current commit: the paths of the fields that checks read, as 0.4.0 has them, in JSON. */
  releasedFields: 'dev/released/controller-fields.json',
  /** Returns the source of a module that replaces the entry point in a commit without one, such as 0.4.0. */
  adapterWith: (fields: string): string => `import { listControllers } from './core/controller/index.ts';
import { raftCluster } from './${NODES}';
export const release = {
  nodes: (layout) => raftCluster(layout).nodes,
  list: listControllers,
  fields: ${fields},
  convergesStrictly: false,
};`,
};
