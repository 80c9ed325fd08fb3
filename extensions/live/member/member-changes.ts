import type { MachineTypes } from '../../../core/raft/index.ts';
import { applyRaftChange, raftChange } from '../storage/raft-change.ts';
import type { RaftChange } from '../storage/raft-change.ts';
import { VERSION_WITH_OUTCOMES } from '../storage/state-format.ts';
import type { ImageChanges } from '../storage/state-format.ts';
import type { MemberDurable } from './member-types.ts';

/** The difference between two persistent states of a member. Omitted fields are unchanged. */
interface MemberChange extends RaftChange {
  readonly founding?: MemberDurable<MachineTypes>['founding'];
}

/**
 * Returns the functions that compute and apply the differences between consecutive persistent states of a
 * member.
 */
export function memberChanges<M extends MachineTypes>(): ImageChanges<MemberDurable<M>> {
  return {
    between(before, { raft, founding: bootstrap }): MemberChange {
      return {
        ...raftChange(before?.raft, raft),
        ...(bootstrap === before?.founding ? {} : { founding: bootstrap }),
      };
    },
    applyChange(before, change) {
      const { founding: bootstrap = before?.founding, ...raft } = change as MemberChange;
      if (bootstrap === undefined) throw new TypeError('an image lacks some of its parts');
      return { raft: applyRaftChange(before?.raft, raft), founding: bootstrap };
    },
    version: VERSION_WITH_OUTCOMES,
  };
}
