import type { Micros, NodeId } from '../../process/process.ts';
import { assert } from '../../raft/index.ts';
import type { StatusCause } from '../replicated/replicated.ts';
import { ageOf, makeStatus } from './status-state.ts';
import type { StatusState, SyncRequest } from './status-state.ts';
import { isDecided } from './status.ts';
import type { StatusContext, StatusOutbox } from './status.ts';

/**
 * The number of heartbeat intervals after which a leader proposes a status change again if it has not been
 * applied. That is longer than a commit takes with delays of 50 to 200 ms, and short enough to meet the
 * convergence bound if Raft refused the first proposal as busy.
 */
const REPROPOSE_AFTER_BEATS = 4;

/**
 * Reconciles `LocalState` with `ClusterState`. A leader with a lease proposes each difference until it is applied.
 * Other nodes send the leader a sync request, as soon as the two differ (requirement S1.2) and in every run of the
 * repair task (S1.4).
 */
export function reconcile(
  status: StatusState,
  context: StatusContext,
  cause: StatusCause,
  out: StatusOutbox,
): StatusState {
  return status.view === null
    ? requestSync(status, context, cause, out)
    : proposeDifferences(status, context, cause, out);
}

/**
 * Returns the cause to record for the status changes that follow an update of the leader's view of online
 * nodes: `elected` for the first view in its term, and otherwise `observed`.
 */
export function causeOf(before: StatusState, after: StatusState): StatusCause {
  return after.view !== null && before.view?.term !== after.view.term ? 'elected' : 'observed';
}

/** After a change of leader: forgets pending proposals and sync requests, and reconciles. */
export function onLeaderChanged(status: StatusState, context: StatusContext, out: StatusOutbox): StatusState {
  const cleared = makeStatus({ ...status, proposed: [], syncRequested: [] });
  return reconcile(cleared, context, 'elected', out);
}

/** Handles a sync request: a leader with a lease responds with its view and proposes the differences. */
export function onSyncRequest(
  status: StatusState,
  from: NodeId,
  message: SyncRequest,
  context: StatusContext,
  out: StatusOutbox,
): StatusState {
  if (status.view === null) return status;
  out.send(from, { kind: 'sync-response', sentAt: context.now, view: status.view });
  return proposeDifferences(status, context, message.periodic ? 'repair' : 'sync', out);
}

function proposeDifferences(
  status: StatusState,
  context: StatusContext,
  cause: StatusCause,
  out: StatusOutbox,
): StatusState {
  const { raft, now } = context;
  const view = status.view;
  assert(view !== null, 'only a leader with a view proposes statuses');
  const records = raft.replica.machine.status;
  const retryAfter = REPROPOSE_AFTER_BEATS * context.settings.heartbeat.interval;
  let proposed = status.proposed;
  for (const { id, incarnation } of raft.configuration.members) {
    const online = view.online[id];
    if (online === undefined) continue;
    const record = records[id];
    if (record?.incarnation === incarnation && record.online === online) {
      if (proposed[id] !== undefined) proposed = setAt(proposed, id, undefined);
      continue;
    }
    const earlier = proposed[id];
    if (earlier !== undefined && earlier.online === online && now - earlier.at < retryAfter) continue;
    proposed = setAt(proposed, id, { online, at: now });
    const peer = status.peers[id];
    const evidenceAge: Micros = peer === undefined ? 0 : ageOf(peer, now);
    out.propose({ kind: 'status', node: id, incarnation, online, cause, evidenceAge });
  }
  if (proposed === status.proposed) return status;
  return makeStatus({ ...status, view, proposed });
}

function requestSync(
  status: StatusState,
  context: StatusContext,
  cause: StatusCause,
  out: StatusOutbox,
): StatusState {
  const { raft, now } = context;
  const leader = raft.leader;
  const records = raft.replica.machine.status;
  const nodes: NodeId[] = [];
  const ages: Micros[] = [];
  let syncRequested = status.syncRequested;
  for (let id = 0; id < status.peers.length; id += 1) {
    const peer = status.peers[id];
    if (peer === undefined || !isDecided(peer, context)) continue;
    const record = records[id];
    const agreed = record?.incarnation === peer.incarnation && record.online;
    if (agreed === peer.online) {
      if (syncRequested[id] === true) syncRequested = setAt(syncRequested, id, false);
      continue;
    }
    if (leader < 0 || (syncRequested[id] === true && cause !== 'repair')) continue;
    syncRequested = setAt(syncRequested, id, true);
    nodes.push(id);
    ages.push(ageOf(peer, now));
  }
  if (nodes.length > 0 && leader !== raft.fixed.self) {
    out.send(leader, { kind: 'sync-request', nodes, periodic: cause === 'repair', ages });
  }
  if (syncRequested === status.syncRequested) return status;
  return makeStatus({ ...status, syncRequested });
}

function setAt<T>(list: readonly (T | undefined)[], index: number, value: T): readonly (T | undefined)[] {
  const next = list.slice();
  while (next.length <= index) next.push(undefined);
  next[index] = value;
  return next;
}
