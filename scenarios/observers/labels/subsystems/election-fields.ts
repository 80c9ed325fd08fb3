import {
  guardUntil,
  isVoter,
  lastIndex,
  lastTerm,
  leaseUntil,
  quorumSize,
} from '../../../../core/raft/index.ts';
import { durationOfMicros } from '../../../../sim/format/text/number-format.ts';
import type { ClockFormat, StateFields } from '../../../../sim/index.ts';
import type { MemberState } from '../../../properties/cluster.ts';
import { NONE, formatFlag, formatTime } from '../field-format.ts';
import type { NodeNames } from '../field-format.ts';

/** Returns the state fields on which elections and leadership depend. */
export function electionState(member: MemberState, names: NodeNames): StateFields {
  const { role, durable, leader, configuration } = member;
  return {
    role: role.kind === 'follower' && !isVoter(member) ? 'non-voter' : role.kind,
    term: String(durable.term),
    'voted for': names.of(durable.vote),
    leader: names.of(leader),
    'votes granted': 'granted' in role ? names.list(role.granted) : NONE,
    members: names.members(configuration),
    ...transferOf(member, names),
    ...(durable.removed && { removed: formatFlag(true) }),
  };
}

/** Returns the end of the log, and the times from which leases and the vote guard are counted. */
export function electionDetails(member: MemberState, names: NodeNames, time: ClockFormat): StateFields {
  const { role, commit, heardAt, fixed } = member;
  const common = {
    quorum: String(quorumSize(member.configuration)),
    'last entry': `${lastIndex(member)} of term ${lastTerm(member)}`,
    commit: String(commit),
    'heartbeat timeout': durationOfMicros(fixed.options.heartbeatTimeout),
    'lease duration': durationOfMicros(fixed.lease),
    'vote guard until': formatTime(guardUntil(member), time),
    ...(fixed.options.voteGuard === 'known-leader' && { 'vote guard': 'known-leader' }),
  };
  if (role.kind !== 'leader') return { ...common, 'leader heard at': formatTime(heardAt, time) };
  const acknowledged = role.progress.flatMap((peer, id): [string, string][] =>
    peer === undefined || peer.ackedSentAt < 0
      ? []
      : [[`acked by ${names.of(id)}`, `entry ${peer.match}, sent ${time(peer.ackedSentAt)}`]],
  );
  return {
    ...common,
    'quorum contact': formatTime(role.quorumSentAt, time),
    'lease until': formatTime(leaseUntil(member), time),
    ...Object.fromEntries(acknowledged),
  };
}

function transferOf({ role }: MemberState, names: NodeNames): StateFields {
  if (role.kind !== 'leader' && role.kind !== 'follower') return {};
  const { transfer } = role;
  return {
    ...(transfer !== null && {
      transfer: `to ${names.of(transfer.target)}${transfer.announced ? ', TimeoutNow sent' : ''}`,
    }),
    ...(role.kind === 'leader' && role.leaseForfeited && { lease: 'forfeited' }),
  };
}
