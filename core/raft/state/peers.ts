import type { Micros, NodeId } from '../../process/process.ts';
import type { Configuration, Member } from '../types/configuration.ts';
import type { LogIndex } from '../types/log-index.ts';
import type { MachineTypes } from '../types/machine.ts';
import { NEVER, NO_ROUND } from '../types/sentinels.ts';
import type { Progress, RaftState } from '../types/state.ts';
import { NO_INFLIGHT, makeProgress, withMembershipChange } from './constructors.ts';
import { lastIndex } from './log-view.ts';
import { configurationAt, memberWithId } from './members.ts';

type Peers = readonly (Progress | undefined)[];

/** Returns the replication progress with which a newly elected leader starts for each of its peers. */
export function peersAtElection<M extends MachineTypes>(state: RaftState<M>, now: Micros): Peers {
  const active = state.configuration;
  const { log, snapshot } = state.durable;
  const previous = active.index <= state.commit ? active : configurationAt(log, snapshot, active.index - 1);
  return peersAfterChange(previous, active, [], lastIndex(log) + 1, state.fixed.self, now);
}

/**
 * Returns the peers' replication progress after the configuration changes from `previous` to `active`.
 * Existing progress is taken from `known`. New peers are assumed to match the leader's log before index
 * `next`.
 */
export function peersAfterChange(
  previous: Configuration,
  active: Configuration,
  current: Peers,
  next: LogIndex,
  self: NodeId,
  now: Micros,
): Peers {
  const peers = current.slice();
  // A peer that loses its vote or is removed receives the new configuration only once it is committed.
  for (const member of previous.members) {
    const later = memberWithId(active, member.id);
    const removed = later?.incarnation !== member.incarnation;
    if (member.id === self || !(removed || losesVote(member, later))) continue;
    setPeerProgress(peers, member, next, { kind: 'withheld', before: active.index, removed });
  }
  for (const member of active.members) {
    if (member.id === self || losesVote(memberWithId(previous, member.id), member)) continue;
    const membershipChange = peers[member.id]?.membershipChange ?? null;
    if (member.suffrage !== 'staging') setPeerProgress(peers, member, next, null);
    else if (membershipChange?.kind === 'catching-up') setPeerProgress(peers, member, next, membershipChange);
    else setPeerProgress(peers, member, next, { kind: 'catching-up', target: next, since: now });
  }
  return peers;
}

function losesVote(member: Member | undefined, later: Member | undefined): boolean {
  return (
    member?.suffrage === 'voter' && later?.incarnation === member.incarnation && later.suffrage !== 'voter'
  );
}

/**
 * Stores a member's progress in `peers` at its node id, without leaving holes in the array. Existing progress
 * of the same incarnation is kept, and only its membership change is updated.
 */
function setPeerProgress(
  peers: (Progress | undefined)[],
  member: Member,
  next: LogIndex,
  membershipChange: Progress['membershipChange'],
): void {
  while (peers.length <= member.id) peers.push(undefined);
  const known = peers[member.id];
  peers[member.id] =
    known === undefined || known.incarnation !== member.incarnation
      ? makeProgress({
          incarnation: member.incarnation,
          mode: 'probe',
          match: 0,
          next,
          inflight: NO_INFLIGHT,
          ackedRound: NO_ROUND,
          ackedSentAt: NEVER,
          sentAt: NEVER,
          since: NEVER,
          membershipChange,
        })
      : known.membershipChange === membershipChange
        ? known
        : withMembershipChange(known, membershipChange);
}
