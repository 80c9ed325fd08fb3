import type { MembershipNote, OperateRequest } from '../../../../core/controller/index.ts';
import { hasTicket, isInitialIncarnation } from '../../../../core/controller/joining/incarnation.ts';
import type { Micros } from '../../../../sim/index.ts';
import { asController } from '../../../nodes/raft-cluster/types.ts';
import { entryWithin } from '../../bounds.ts';
import type { Member, View } from '../../cluster.ts';
import { joinStateOf } from '../../tracking/disk-state.ts';
import { isActiveAs, votersIn } from '../../tracking/log-reading.ts';
import type { DiskFacts, RefusalRecord } from './refusal-record.ts';

/**
 * The reasons that can justify a refusal, each with whether it is true in the record. One true reason is enough, so a
 * code without reasons is never justified.
 */
export type Reasons = readonly (readonly [reason: string, isTrue: boolean])[];

/** A join for which a leader has sent its first check. */
export interface StartedJoin {
  readonly join: number;
  readonly from: Micros;
  /** The same time by the joining node's clock. */
  readonly fromAtNode: Micros;
}

/** The log line with the outcome of a join. */
export type JoinEnd = Extract<MembershipNote, { readonly kind: 'join-ended' }>;

/** The reason for which a leader has no room for a request. */
export const OCCUPIED = 'a transfer, an uncommitted change or a full queue at the leader';

/** Returns the reasons for the refusal of a join. A leader acts on responses, so any time during the join counts. */
export function joinReasons(
  record: RefusalRecord,
  leader: number,
  { outcome, cluster, join, node }: JoinEnd,
  { from, fromAtNode }: StartedJoin,
): Reasons {
  const { view, context } = record;
  const had = (condition: (disk: DiskFacts) => boolean): boolean => record.hadOnDisk(node, from, condition);
  const wrongAddress = ['a wrong address', record.misaddressed.has(node)] as const;
  if (outcome === 'INVALID_ADDRESS') return [wrongAddress];
  if (outcome === 'ALREADY_INITIALIZED')
    return [['cluster data on its disk', had((disk) => disk.isInitialized)]];
  if (outcome === 'CHANGE_IN_PROGRESS') return [[OCCUPIED, record.wasOccupied(leader, from)]];
  const isForOther = ({ reservation }: DiskFacts): boolean => (reservation?.cluster ?? cluster) !== cluster;
  if (outcome === 'JOIN_IN_PROGRESS') return [['a reservation for another cluster', had(isForOther)]];
  const isDisturbed = !view.isMember(node) || record.wasDisturbed(leader, node, from);
  if (outcome === 'UNREACHABLE')
    return [
      ['a fault of either node or of their links', isDisturbed],
      ['an outage of its API', (record.apiDownUntil.get(node) ?? -Infinity) >= fromAtNode],
      ['too short a step timeout', record.controller.join.stepTimeout <= entryWithin(context)],
      ["a later leader's reservation", had(({ reservation }) => (reservation?.join ?? join) > join)],
    ];
  if (outcome !== 'TOPOLOGY_CONFLICT') return [];
  const members = record.stateOf(leader)?.configuration.members ?? [];
  return [
    ['a member with its id', members.some(({ id }) => id === node)],
    wrongAddress,
    ['another version or deployment', !view.isMember(node) || record.haveOtherSettings(leader, node)],
    ['an undecided bootstrap', had((disk) => disk.isBootstrapping)],
    ['a second cluster', record.clusters.size > 1],
    ['no tickets left', !hasTicket(joinStateOf(view.durable(node))?.serial ?? 0)],
  ];
}

/** Returns whether a leader has begun a join, or has added a member other than `node` whose start the log does not record yet. */
export function hasUnfinishedJoin(view: View, leader: number, node: number): boolean {
  const state = asController(view.state(leader));
  if (state === undefined) return false;
  // The first check may not have left yet: a step that commits a configuration holds back its messages, but not its log lines.
  if (state.membership.joining.leading.job?.step === 'network') return true;
  const { configuration, replica } = state.raft;
  const isUnbound = ({ id, incarnation }: Member): boolean =>
    !isInitialIncarnation(incarnation) && replica.machine.bound[id]?.incarnation !== incarnation;
  return configuration.members.some(
    (each) => each.id !== node && each.suffrage !== 'voter' && isUnbound(each),
  );
}

/** Returns the reasons for which a leader may refuse a removal, a change of suffrage or a transfer. */
export function operatorReasons(
  record: RefusalRecord,
  leader: number,
  request: OperateRequest['wish'],
  code: string,
): Reasons {
  const { view, context } = record;
  const members = record.stateOf(leader)?.configuration.members ?? [];
  const isTransfer = request.verb === 'transfer-leadership';
  const target = isTransfer ? request.to : request.node;
  const suffrage = members.find(({ id }) => id === target)?.suffrage;
  // The leader retries until its timeout, and judges its peers by their responses within a lease.
  const recently = view.now - record.controller.operate.leaderTimeout - context.options.leaderLeaseTimeout;
  // A pause or a slow disk can delay the refusal for any time.
  const from = record.wasDisturbed(leader, leader, recently) ? 0 : recently;
  const noMember = ['a node that is no member', target !== null && suffrage === undefined] as const;
  switch (code) {
    case 'NOT_A_MEMBER':
      return [noMember];
    case 'INVALID_CHANGE':
      return [
        noMember,
        ['the last voter', votersIn(members) === 1 && (isTransfer || suffrage === 'voter')],
        ['a successor without a vote', isTransfer && target !== null && suffrage !== 'voter'],
      ];
    case 'CHANGE_IN_PROGRESS':
    case 'TRANSFER_FAILED':
      return [[OCCUPIED, record.wasOccupied(leader, from)]];
    case 'NOT_CAUGHT_UP': {
      const wasStaging = request.verb === 'set-suffrage' && record.wasStaging(request.node, from);
      const isSilent = (each: Member): boolean =>
        record.wasDisturbed(leader, each.id, from) || !isActiveAs(record.stateOf(each.id), each);
      return [
        ['a member that is catching up', suffrage === 'staging' || wasStaging],
        [OCCUPIED, record.wasOccupied(leader, from)],
        ['a member that cannot respond', members.some(isSilent)],
      ];
    }
    default:
      return [];
  }
}

/** Returns the reasons for which a node may refuse to bootstrap a cluster. The request has arrived at the true time `from`. */
export function initReasons(record: RefusalRecord, node: number, code: string, from: Micros): Reasons {
  const had = (condition: (disk: DiskFacts) => boolean): boolean => record.hadOnDisk(node, from, condition);
  switch (code) {
    case 'ALREADY_INITIALIZED':
      return [['cluster data on its disk', had((disk) => disk.isInitialized)]];
    case 'FOUNDING_UNDECIDED':
      return [['an undecided bootstrap', had((disk) => disk.isBootstrapping)]];
    case 'RESERVED':
      return [['a reservation on its disk', had((disk) => disk.reservation !== null)]];
    case 'CLUSTER_EXISTS':
      return [['a cluster on any disk', record.clusters.size > 0]];
    default:
      return [];
  }
}
