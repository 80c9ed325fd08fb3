import { listControllers } from '../../../core/controller/index.ts';
import type { ControllerDurable, ControllerState, ListedController } from '../../../core/controller/index.ts';
import type { NodeSpec } from '../../../sim/index.ts';
import { raftCluster } from '../raft-cluster/system.ts';
import type { ClusterLayout } from '../raft-cluster/system.ts';
import type { ClusterTypes } from '../raft-cluster/types.ts';

/*
 * The entry point through which later commits run and read this commit's controllers, with `--upgrade-from`. They find it by
 * this file's path, so keep the path, the export, and the members of its type.
 */

/** What one commit offers to another. */
export interface ClusterRelease {
  /** Returns the nodes of a cluster, with this commit's processes and prepared disks. The members come first. */
  nodes(layout: ClusterLayout): readonly NodeSpec<ClusterTypes>[];
  list(state: ControllerState): readonly ListedController[];
  /** The paths of the fields that checks read. A position is the same field in all versions, so rows are only appended. */
  readonly fields: readonly string[];
}

/** Is `Path` if that leads to a field of `T`. */
type Existing<T, Path extends string> = Path extends `${infer Key extends keyof T & string}.${infer Rest}`
  ? `${Key}.${Existing<NonNullable<T[Key]>, Rest>}`
  : Path & keyof T;

/** Makes the type check fail for a field that was renamed or moved, so that its row gets the new path. */
function field<const Path extends string>(
  path: Path & Existing<{ state: ControllerState; disk: ControllerDurable }, Path>,
): string {
  return path;
}

/** This commit. */
export const release: ClusterRelease = {
  nodes: (layout) => raftCluster(layout).nodes,
  list: listControllers,
  fields: [
    field('state.cluster'),
    field('state.raft'),
    field('state.raft.durable'),
    field('state.raft.durable.incarnation'),
    field('state.raft.durable.term'),
    field('state.raft.durable.vote'),
    field('state.raft.durable.log'),
    field('state.raft.durable.log.entries'),
    field('state.raft.durable.log.baseIndex'),
    field('state.raft.durable.log.length'),
    field('state.raft.durable.snapshot'),
    field('state.raft.durable.snapshot.index'),
    field('state.raft.durable.snapshot.configuration'),
    field('state.raft.durable.removed'),
    field('state.raft.configuration'),
    field('state.raft.role'),
    field('state.raft.leader'),
    field('state.raft.commit'),
    field('state.raft.replica'),
    field('state.raft.replica.applied'),
    field('state.leaderless.level'),
    field('state.membership'),
    field('state.membership.operating.forwarding.pending'),
    field('state.membership.operating.serving.operations'),
    field('state.membership.joining.forwarding.pending'),
    field('state.membership.joining.leading'),
    field('state.membership.apiDownUntil'),
    field('disk.raft'),
    field('disk.raft.incarnation'),
    field('disk.raft.log'),
    field('disk.raft.log.entries'),
    field('disk.raft.log.baseIndex'),
    field('disk.raft.log.length'),
    field('disk.raft.snapshot'),
    field('disk.raft.snapshot.index'),
    field('disk.raft.snapshot.configuration'),
    field('disk.raft.removed'),
    field('disk.membership'),
    field('disk.membership.founding'),
    field('disk.membership.founding.decided'),
    field('disk.membership.joining'),
    field('disk.membership.joining.cluster'),
    field('disk.membership.joining.ticket'),
    field('disk.membership.joining.reservation'),
  ],
};
