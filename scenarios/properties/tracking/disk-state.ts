import type { JoinDurable } from '../../../core/controller/index.ts';
import { diskOf } from '../../nodes/raft-cluster/types.ts';
import type { ClusterTypes } from '../../nodes/raft-cluster/types.ts';

/** Returns the join state on a controller's disk, or undefined if it is not a controller's disk. */
export function joinStateOf(durable: ClusterTypes['Durable'] | undefined): JoinDurable | undefined {
  return diskOf(durable)?.membership.joining;
}

/**
 * Returns whether a disk belongs or has belonged to a cluster: it is bound, is marked as removed, or has a
 * Raft log or configuration. This reads the disk itself, and does not rely on what the controller reports.
 *
 * An accepted bootstrap proposal does not count. It does for `isBlank` of a live controller's state, which
 * decides something else: whether the node may switch to a recovered cluster.
 */
export function isInitialised(durable: ClusterTypes['Durable'] | undefined): boolean {
  const disk = diskOf(durable);
  if (disk === undefined) return false;
  const { raft, membership } = disk;
  return (
    membership.joining.cluster !== 0 ||
    raft.removed ||
    raft.log.length > 0 ||
    raft.snapshot.configuration.members.length > 0
  );
}
