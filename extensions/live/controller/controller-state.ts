import type { ControllerDurable } from '../../../core/controller/index.ts';
import { storedClusterIds } from '../admission/cluster-identity.ts';
import type { StateKind } from '../storage/state-folder.ts';
import { durableChanges } from './durable-changes.ts';

/** Describes how a controller's persistent state is stored in its data directory. */
export const CONTROLLER_STATE: StateKind<ControllerDurable> = {
  file: 'controller.state',
  changes: durableChanges,
  // This decides whether the node may switch to a recovered cluster. Unlike for a join, a node that has
  // accepted a bootstrap proposal is not blank, because the old cluster may have formed with its vote.
  isBlank: ({ raft, membership: { founding: bootstrap, joining } }) =>
    raft.snapshot.index === 0 && joining.cluster === 0 && (bootstrap?.accepted ?? null) === null,
  clusterIds: ({ raft, membership: { founding, joining } }) =>
    storedClusterIds(raft, { bootstrap: founding, joined: joining.cluster }),
};
