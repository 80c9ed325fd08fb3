import { deadlineOf, listControllers, reportedStatus, timeoutOf } from '../../../../core/controller/index.ts';
import type { ControllerState } from '../../../../core/controller/index.ts';
import { leaseUntil } from '../../../../core/raft/index.ts';
import { durationOfMicros } from '../../../../sim/format/text/number-format.ts';
import type { ClockFormat, StateFields } from '../../../../sim/index.ts';
import { NONE, formatFlag, formatTime } from '../field-format.ts';
import type { NodeNames } from '../field-format.ts';

/**
 * Returns a controller's status list and its three sources: its own evidence, the leader's view, and the
 * agreed records.
 */
export function statusState(controller: ControllerState, names: NodeNames): StateFields {
  const { status, raft } = controller;
  const { peers, leaderReport, view, proposed, syncRequested } = status;
  const listed: boolean[] = [];
  for (const { id, online } of listControllers(controller)) listed[id] = online;
  return {
    leader: names.of(raft.leader),
    'status list': names.statuses(listed),
    'seen offline': names.list(peers.flatMap((peer, id) => (peer?.online === false ? [id] : []))),
    "leader's view":
      leaderReport === null
        ? NONE
        : `${names.statuses(leaderReport.view.online.map((_, id) => reportedStatus(leaderReport, id)))} (from ${names.of(leaderReport.from)}, term ${leaderReport.view.term})`,
    'agreed records': names.statuses(raft.replica.machine.status.map((record) => record?.online)),
    peers: names.list(peers.flatMap((peer, id) => (peer === undefined ? [] : [id]))),
    'view as leader': view === null ? NONE : names.statuses(view.online),
    proposed: names.statuses(proposed.map((proposal) => proposal?.online)),
    'sync requested for': names.list(
      syncRequested.flatMap((isRequested, id) => (isRequested === true ? [id] : [])),
    ),
  };
}

/** Returns the failure detector's times and settings. `isShown` selects the peers. */
export function statusDetails(
  { status, fixed, raft }: ControllerState,
  names: NodeNames,
  time: ClockFormat,
  isShown: (name: string) => boolean,
): StateFields {
  const { heartbeat } = fixed.settings;
  const peers = status.peers.flatMap((peer, id): [string, string][] => {
    const name = names.of(id);
    if (peer === undefined || !isShown(name)) return [];
    return [
      [`${name} proven alive at`, formatTime(peer.provenAt, time)],
      [`${name} average delay`, durationOfMicros(peer.delay)],
      [`${name} timeout`, durationOfMicros(timeoutOf(peer, heartbeat))],
      [`${name} deadline`, peer.provenAt < 0 ? NONE : time(deadlineOf(peer, heartbeat))],
    ];
  });
  return {
    ...Object.fromEntries(peers),
    ...(raft.role.kind === 'leader' && { 'lease until': formatTime(leaseUntil(raft), time) }),
    'expiry timer due': formatTime(status.expiresAt, time),
    'catching up': formatFlag(status.pace.catchingUp),
    'audit records': String(raft.replica.machine.audited),
    'heartbeat interval': durationOfMicros(heartbeat.interval),
    'base timeout': durationOfMicros(heartbeat.baseTimeout),
  };
}
