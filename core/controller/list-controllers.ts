import { listedMembers } from './known-configuration.ts';
import type { ListedController } from './message.ts';
import type { ControllerState } from './state.ts';
import { isOnline, isOnlineLocally } from './status/status.ts';
import { advertisedBy } from './viewing/index.ts';

/**
 * Returns this controller's response to `list controllers`: the members that it knows, each with its local
 * and its replicated status.
 */
export function listControllers(state: ControllerState): readonly ListedController[] {
  const { raft, status } = state;
  const self = raft.fixed.self;
  const records = raft.replica.machine.status;
  return listedMembers(state).map(({ id, incarnation, suffrage }) => {
    const record = records[id];
    const advertised = advertisedBy(id, state);
    return {
      id,
      incarnation,
      suffrage,
      advertised,
      isPreferredLeader: advertised.preferred,
      isVoter: suffrage === 'voter',
      isLeader: raft.leader === id,
      isSelf: self === id,
      online: isOnline(status, self, id),
      local: isOnlineLocally(status, self, id),
      cluster: record?.incarnation === incarnation && record.online,
    };
  });
}
