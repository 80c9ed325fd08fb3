import type { MachineTypes, RaftOptions } from '../../../core/raft/index.ts';
import { storedClusterIds } from '../admission/cluster-identity.ts';
import { migrateFolder } from '../machines/outcomes/earlier-releases/migrate.ts';
import type { StateKind } from '../storage/state-folder.ts';
import { memberChanges } from './member-changes.ts';
import type { MemberDurable } from './member-types.ts';

/** Describes how a member's persistent state is stored in its data directory, for any state machine. */
export function memberState<M extends MachineTypes>(options: RaftOptions): StateKind<MemberDurable<M>> {
  return {
    file: 'member.state',
    changes: memberChanges<M>(),
    isBlank: ({ raft, founding: bootstrap }) => raft.snapshot.index === 0 && bootstrap.accepted === null,
    clusterIds: ({ raft, founding }) => storedClusterIds(raft, { bootstrap: founding, joined: 0 }),
    migrate: (folder, image, save) =>
      migrateFolder(folder, image.raft, options, (raft) => save({ ...image, raft })),
  };
}
