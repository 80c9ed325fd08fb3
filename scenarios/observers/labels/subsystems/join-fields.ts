import type { ControllerState } from '../../../../core/controller/index.ts';
import type { ClockFormat, StateFields } from '../../../../sim/index.ts';
import { NONE, formatCluster, formatId, formatItems, formatTime } from '../field-format.ts';
import type { NodeNames } from '../field-format.ts';

/**
 * Returns a controller's state in each of its roles in a join: the leader, the joining node, and the
 * forwarder of a request.
 */
export function joinState(
  { cluster, membership, raft }: ControllerState,
  names: NodeNames,
  time: ClockFormat,
): StateFields {
  const { leading, target, forwarding } = membership.joining;
  const { job, unbound } = leading;
  const { reservation, ticket, voted } = target.durable;
  const awaited = unbound.map(({ node, address, failure }) => {
    const progress = failure === null ? (address === null ? '' : ' (bound)') : ` (failed: ${failure})`;
    return `${names.of(node)}${progress}`;
  });
  return {
    cluster: formatCluster(cluster),
    'join stage': job === null ? NONE : `${job.step} of ${names.of(job.params.node)}`,
    reservation:
      reservation === null
        ? NONE
        : `ticket ${formatId(reservation.ticket)} for join ${formatId(reservation.join)} of cluster ${formatId(reservation.cluster)}`,
    'bound by':
      target.durable.cluster === 0 ? NONE : `ticket ${formatId(ticket)}${voted ? ', has voted' : ''}`,
    members: names.members(raft.configuration),
    'awaiting binding': formatItems(awaited),
    'pending joins': names.list(forwarding.pending.map(({ payload }) => payload.node)),
    'recorded as bound': names.list(
      raft.replica.machine.bound.flatMap((record, id) => (record === undefined ? [] : [id])),
    ),
    ...(membership.apiDownUntil > 0 && { 'API down until': time(membership.apiDownUntil) }),
    ...(job !== null && { join: `${formatId(job.join)}, as ${job.params.suffrage}` }),
    ...(job !== null &&
      job.ticket >= 0 && { ticket: `${formatId(job.ticket)}${job.proposed ? ', proposed' : ''}` }),
  };
}

/** Returns the deadlines of a join, and the Raft state that its checks read. */
export function joinDetails(
  { membership, raft }: ControllerState,
  names: NodeNames,
  time: ClockFormat,
): StateFields {
  const { leading, target, forwarding, wakeAt } = membership.joining;
  const { reservation, serial, incarnation } = target.durable;
  const deadlines = (name: string, waiting: readonly { readonly deadline: number }[]): StateFields =>
    waiting.length === 0
      ? {}
      : { [name]: formatItems(waiting.map(({ deadline }) => formatTime(deadline, time))) };
  return {
    leader: names.of(raft.leader),
    term: String(raft.durable.term),
    configuration: `${raft.configuration.index <= raft.commit ? 'committed' : 'uncommitted'} at ${raft.configuration.index}`,
    'disk incarnation': formatId(incarnation),
    'tickets issued': String(serial),
    ...(reservation !== null && { 'reservation expires': time(reservation.expiresAt) }),
    ...deadlines('stage deadline', leading.job === null ? [] : [leading.job]),
    ...deadlines('binding deadline', leading.unbound),
    ...deadlines('request deadline', forwarding.pending),
    'joining timer due': formatTime(wakeAt, time),
  };
}
