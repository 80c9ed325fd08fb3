import type { Micros, NodeId } from '../process/process.ts';
import type { ClientRequest } from './client-request.ts';
import { announceCommits } from './forwarding/awaited-commits.ts';
import {
  canForward,
  completeForwarded,
  forward,
  onForwardResponse,
  onForwardTimer,
  unknownOutcome,
} from './forwarding/client-forwarding.ts';
import type { ForwardedRequests } from './forwarding/client-forwarding.ts';
import { commitsEarlierConfiguration } from './known-configuration.ts';
import { handleHttpRequest } from './health/health.ts';
import {
  leaderlessSettings,
  onLeaderlessTimer,
  onLeaderLost,
  onLeaderSeen,
  withoutCluster,
} from './leaderless/leaderless.ts';
import { listControllers } from './list-controllers.ts';
import {
  checkPreference,
  recordMemberContact,
  onMembershipMessage,
  onMembershipRequest,
  onMembershipTimer,
  routeRaftResponse,
  onRaftChanged,
  restartDiscovery,
  handleMembershipEvents,
} from './membership/membership-input.ts';
import type { MembershipTimer } from './membership/membership-input.ts';
import { isMembershipMessage, withParts } from './membership/membership-state.ts';
import type { MembershipState } from './membership/membership-state.ts';
import type { ControllerInput, ControllerMessage, ControllerRequest } from './message.ts';
import { FORWARDED } from './port.ts';
import type { ControllerOutbox, Port } from './port.ts';
import { makeController } from './state.ts';
import type { ControllerState } from './state.ts';
import { onExpiry, onHeartbeat, onSyncResponse } from './status/evidence.ts';
import { causeOf, onSyncRequest, reconcile, onLeaderChanged } from './status/records.ts';
import { onBeat, withMembers, withoutPeers } from './status/status.ts';
import type { StatusContext } from './status/status.ts';
import { BEAT, DISCOVERY, EXPIRY, FORWARDING, LEADERLESS, REPAIR } from './timers.ts';
import { hasNewPeerTimedOut, isReportDue, listMembers, updateView } from './viewing/index.ts';
import { assert, committedConfiguration } from '../raft/index.ts';
import type { RaftInput, RaftState } from '../raft/index.ts';
import type { Replicated } from './replicated/replicated.ts';
import { markVoted } from './joining/index.ts';
import { ownCluster } from './membership/controller-context.ts';
import type { ControllerContext } from './membership/controller-context.ts';
import type { StatusState } from './status/status-state.ts';

/**
 * Dispatches an input to the component that handles it. Events for other components are queued in `port`.
 *
 * Each step creates a `Port`, calls this function, and then `handleComponentEvents`. Saves update
 * `port.saved` and `port.settled` (the index of the last configuration saved as committed). The next step's
 * port starts from their copies in the state, so every new Raft state must pass through `afterRaftStep`, and
 * every new membership state through `withMembership`, which make those copies.
 */
export function handleInput(
  state: ControllerState,
  input: ControllerInput,
  now: Micros,
  port: Port,
  out: ControllerOutbox,
): ControllerState {
  switch (input.kind) {
    case 'receive':
      return onMessage(state, input.from, input.message, now, port);
    case 'timer':
      return input.timer < BEAT ? stepRaft(state, input, now, port) : onTimer(state, input.timer, now, port);
    case 'request':
      return onRequest(state, input.id, input.body, now, port, out);
  }
}

function onMessage(
  before: ControllerState,
  from: NodeId,
  message: ControllerMessage,
  now: Micros,
  port: Port,
): ControllerState {
  const state = trackLastContact(before, from, message, now, port);
  if (message.kind === 'heartbeat') {
    const status = onHeartbeat(state.status, from, message, statusContext(state, now), port);
    return withStatus(state, status);
  }
  const isReplication = message.kind === 'append' || message.kind === 'append-response';
  if (!isReplication && isMembershipMessage(message)) {
    const controller = controllerContext(state, now);
    const membership = onMembershipMessage(state.membership, from, message, controller, port);
    return withMembership(state, membership, controller, port);
  }
  switch (message.kind) {
    case 'append':
    case 'append-response':
    case 'vote':
    case 'vote-response':
    case 'snapshot':
    case 'timeout-now':
      // An uninitialized node ignores Raft messages: they were sent before its join completed.
      return state.cluster === 0 ? state : stepRaft(state, { kind: 'receive', from, message }, now, port);
    case 'sync-request':
      return withStatus(state, onSyncRequest(state.status, from, message, statusContext(state, now), port));
    case 'sync-response':
      return withStatus(state, onSyncResponse(state.status, from, message));
    case 'forward':
      if (message.cluster === state.cluster)
        return serveClient(state, FORWARDED + from, message.request, now, port);
      // This node has lost its disk since it led the sender's cluster, so it may have served an earlier copy.
      port.send(from, { kind: 'forward-response', response: unknownOutcome(message.request) });
      return state;
    case 'forward-response':
      return withForwarded(state, onForwardResponse(state, message.response, now));
  }
}

/**
 * Records a message from a member as its last contact, if this node is the leader and eviction is enabled.
 */
function trackLastContact(
  state: ControllerState,
  from: NodeId,
  message: ControllerMessage,
  now: Micros,
  port: Port,
): ControllerState {
  const { fixed, raft, membership } = state;
  if (fixed.settings.eviction.after === null || raft.role.kind !== 'leader') return state;
  const controller = controllerContext(state, now);
  return withMembership(state, recordMemberContact(membership, from, message, controller), controller, port);
}

function onTimer(state: ControllerState, timer: number, now: Micros, port: Port): ControllerState {
  const { settings } = state.fixed;
  switch (timer) {
    case BEAT: {
      const context = statusContext(state, now);
      const after = onBeat(state.status, context, port);
      if (hasNewPeerTimedOut(state, now)) port.events.emit({ kind: 'view-changed' });
      return withStatus(state, reconcile(after, context, causeOf(state.status, after), port));
    }
    case EXPIRY:
      return withStatus(state, onExpiry(state.status, statusContext(state, now), port));
    case REPAIR:
      port.repairAfter(settings.stateSyncInterval);
      return withStatus(state, reconcile(state.status, statusContext(state, now), 'repair', port));
    case LEADERLESS: {
      const leaderless = onLeaderlessTimer(state.leaderless, leaderlessSettings(settings), now, port);
      return makeController({ ...state, leaderless, forwarded: state.forwarded, awaited: state.awaited });
    }
    case FORWARDING:
      onForwardTimer(state, now, port);
      return state;
    default: {
      const part = MEMBERSHIP_TIMERS[timer - DISCOVERY];
      assert(part !== undefined, 'only a timer that the controller has set fires');
      const controller = controllerContext(state, now);
      const membership = onMembershipTimer(state.membership, part, controller, port);
      return withMembership(state, membership, controller, port);
    }
  }
}

/** The membership components, in the order of their timers. */
const MEMBERSHIP_TIMERS: readonly MembershipTimer[] = [
  'discovery',
  'founding',
  'gossip',
  'joining',
  'operating',
  'eviction',
  'preference',
];

function onRequest(
  state: ControllerState,
  id: number,
  body: ControllerRequest,
  now: Micros,
  port: Port,
  out: ControllerOutbox,
): ControllerState {
  switch (body.kind) {
    case 'connect':
      out.respond(id, { ...body, kind: 'connected' });
      return state;
    case 'http':
      out.respond(id, handleHttpRequest(state.raft, body, now));
      return state;
    case 'list-controllers':
      out.respond(id, { kind: 'controllers', tag: body.tag, controllers: listControllers(state) });
      return state;
    case 'list-episodes':
      out.respond(id, { kind: 'episodes', tag: body.tag, episodes: state.leaderless.history });
      return state;
    case 'list-members':
      out.respond(id, { kind: 'members', tag: body.tag, members: listMembers(state) });
      return state;
    case 'command':
    case 'open-session':
    case 'read':
      return state.fixed.settings.forwarding === true && canForward(state)
        ? withForwarded(state, forward(state, id, body, now, port))
        : serveClient(state, id, body, now, port);
    case 'change':
    case 'transfer': {
      // Clients may not send these requests to Raft directly, because every new member must be validated
      // first.
      const { tag } = body;
      out.respond(id, { kind: 'refused', tag, reason: 'INVALID_CHANGE', leader: state.raft.leader });
      return state;
    }
    case 'api-outage': {
      const apiDownUntil = Math.max(state.membership.apiDownUntil, now + body.for);
      const membership = withParts(state.membership, { apiDownUntil });
      return withMembership(state, membership, controllerContext(state, now), port);
    }
    case 'init':
    case 'join':
    case 'operate': {
      const controller = controllerContext(state, now);
      const membership = onMembershipRequest(state.membership, id, body, controller, port);
      return withMembership(state, membership, controller, port);
    }
  }
}

/** Passes a client's request to Raft, which refuses it unless this controller leads. */
function serveClient(
  state: ControllerState,
  id: number,
  body: ClientRequest,
  now: Micros,
  port: Port,
): ControllerState {
  const cluster = (body.kind === 'command' ? body.cluster : undefined) ?? state.cluster;
  if (cluster === state.cluster || state.raft.role.kind !== 'leader')
    return stepRaft(state, { kind: 'request', id, body }, now, port);
  const { leader } = state.raft;
  port.respondToClient(id, { kind: 'refused', tag: body.tag, reason: 'SESSION_EXPIRED', leader });
  return state;
}

/**
 * Handles the events that the controller's components have queued for each other, including those that the
 * handlers emit, until none is left. Events for Raft come first. Forwarded requests are completed, and
 * the controller's view of the cluster is recomputed, last, so that both reflect the whole step.
 */
export function handleComponentEvents(state: ControllerState, now: Micros, port: Port): ControllerState {
  const { events } = port;
  let next = state;
  while (!events.isEmpty()) {
    const restart = events.take('raft-restarted').at(-1);
    if (restart !== undefined) {
      next = afterRaftStep(next, restart.raft, now, port);
      if (next.cluster === 0) next = withStatus(next, withoutPeers(next.status));
      // A member learns from heartbeats which nodes are online, and a blank node from gossip, so the view may differ.
      events.emit({ kind: 'view-changed' });
    } else if (events.has('raft-request')) {
      for (const { id, body } of events.take('raft-request')) {
        next = stepRaft(next, { kind: 'request', id, body }, now, port);
      }
    } else if (events.has('raft-response')) {
      for (const { component, token, response } of events.take('raft-response')) {
        const controller = controllerContext(next, now);
        const membership = routeRaftResponse(next.membership, component, token, response, controller, port);
        next = withMembership(next, membership, controller, port);
      }
    } else if (events.has('proposal')) {
      const commands = events.take('proposal').map(({ command }) => command);
      next = afterRaftStep(next, next.fixed.process.propose(next.raft, commands, now, port), now, port);
    } else if (events.consume('leaderless-threshold')) {
      const controller = controllerContext(next, now);
      next = withMembership(next, restartDiscovery(next.membership, controller, port), controller, port);
    } else if (events.consume('peer-status-changed')) {
      const controller = controllerContext(next, now);
      next = withMembership(next, checkPreference(next.membership, controller, port), controller, port);
    } else {
      // Only `view-changed`, `voted` and `commit-awaited` can remain, and none causes further events.
      break;
    }
  }
  if (next.awaited !== undefined || events.has('commit-awaited')) next = notifyFollowers(next, now, port);
  next = withForwarded(next, completeForwarded(next, now, port));
  return events.has('view-changed') || isReportDue(next, now) ? reportViewChanges(next, now, port) : next;
}

/** Sends the commit index to the followers that wait for it, and keeps those that lack their entry for a later step. */
function notifyFollowers(state: ControllerState, now: Micros, port: Port): ControllerState {
  const earlier = state.awaited ?? [];
  const added = port.events.take('commit-awaited');
  const awaited = announceCommits(
    added.length === 0 ? earlier : [...earlier, ...added],
    state.raft,
    now,
    port,
  );
  return awaited === state.awaited
    ? state
    : makeController({ ...state, forwarded: state.forwarded, awaited });
}

/** Updates the cluster view and emits a cluster event for each change. */
function reportViewChanges(state: ControllerState, now: Micros, port: Port): ControllerState {
  const { view, events } = updateView(state, now);
  for (const event of events) port.clusterEvent(event);
  return makeController({ ...state, view, forwarded: state.forwarded, awaited: state.awaited });
}

/** Runs a step of Raft and propagates its result to the other components. */
function stepRaft(
  state: ControllerState,
  input: RaftInput<Replicated>,
  now: Micros,
  port: Port,
): ControllerState {
  // Messages may reveal that a configuration is committed, so all are held until that fact is persisted.
  if (mayCommitConfiguration(state.raft, input)) port.hold();
  const next = afterRaftStep(state, state.fixed.process.step(state.raft, input, now, port), now, port);
  port.release();
  return next;
}

/** Propagates a change of Raft's state to the other components. */
function afterRaftStep(
  state: ControllerState,
  raft: RaftState<Replicated>,
  now: Micros,
  port: Port,
): ControllerState {
  const before = state.raft;
  if (raft === before) return state;
  const { settings } = state.fixed;
  const context: StatusContext = { raft, settled: port.settled, settings, now };
  let { status, leaderless } = state;
  if (isReconfigured(before, raft) || commitsEarlierConfiguration(state, context))
    status = withMembers(status, context);
  const machine = raft.replica.machine;
  if (machine.audited > before.replica.machine.audited) {
    const fresh = machine.audited - before.replica.machine.audited;
    for (const audit of machine.audit.slice(-fresh)) port.audit(audit);
  }
  const initialised = isInitialised(raft);
  if (!initialised) {
    leaderless = withoutCluster(leaderless);
  } else if (raft.leader < 0) {
    if (before.leader >= 0 || !isInitialised(before)) {
      leaderless = onLeaderLost(leaderless, leaderlessSettings(settings), now, port);
    }
  } else if (raft.leader !== before.leader) {
    leaderless = onLeaderSeen(leaderless, raft.leader, settings.leaderless, now, port);
  }
  if (raft.leader !== before.leader) {
    status = onLeaderChanged(status, context, port);
  } else if (machine.status !== before.replica.machine.status) {
    status = reconcile(status, context, 'observed', port);
  }
  const { fixed, membership, cluster, view, forwarded } = state;
  if (affectsView(before, raft)) {
    port.events.emit({ kind: 'view-changed' });
    const { index } = committedConfiguration(raft);
    // A configuration in the snapshot is known to be committed without a separate record.
    if (index > port.settled && index > raft.durable.snapshot.index) port.saveSettled(index);
  }
  const updated = makeController({
    fixed,
    raft,
    status,
    leaderless,
    membership,
    cluster,
    saved: port.saved,
    settled: port.settled,
    view,
    forwarded,
    awaited: state.awaited,
  });
  const controller = controllerContext(updated, now);
  return withMembership(updated, onRaftChanged(membership, before, controller, port), controller, port);
}

/** Whether this input may advance the commit index past a configuration entry. */
function mayCommitConfiguration(raft: RaftState<Replicated>, input: RaftInput<Replicated>): boolean {
  if (raft.configuration.index > raft.commit) return true;
  if (input.kind !== 'receive' || input.message.kind !== 'append') return false;
  return input.message.entries.some((entry) => entry.kind === 'configuration');
}

/** Whether the latest configuration has changed or has just been committed. */
function isReconfigured(before: RaftState<Replicated>, after: RaftState<Replicated>): boolean {
  if (before.configuration.members !== after.configuration.members) return true;
  return before.configuration.index > before.commit && before.configuration.index <= after.commit;
}

/** Whether Raft's state has changed in a way that affects the cluster view. */
function affectsView(before: RaftState<Replicated>, after: RaftState<Replicated>): boolean {
  return (
    before.leader !== after.leader ||
    before.role.kind !== after.role.kind ||
    before.durable.term !== after.durable.term ||
    isReconfigured(before, after) ||
    // Earlier configurations may commit while the latest is still uncommitted.
    (after.commit !== before.commit && after.configuration.index > after.commit)
  );
}

/** Returns whether this controller belongs to a cluster and has not learned that it was removed. */
export function isInitialised(raft: RaftState<Replicated>): boolean {
  return raft.configuration.members.length > 0 && !raft.durable.removed;
}

/** Returns the part of the controller's state that the status component reads. */
function statusContext(state: ControllerState, now: Micros): StatusContext {
  return { raft: state.raft, settled: state.settled, settings: state.fixed.settings, now };
}

/** Returns the part of the controller's state that the membership components read. */
function controllerContext(state: ControllerState, now: Micros): ControllerContext {
  const { fixed, raft, status } = state;
  return { settings: fixed.settings, raft, status, startIncarnation: fixed.startIncarnation, now };
}

/** Returns the controller's state with the status component's state replaced. */
function withStatus(state: ControllerState, status: StatusState): ControllerState {
  if (status === state.status) return state;
  const { fixed, raft, leaderless, membership, cluster, saved, settled, view, forwarded } = state;
  return makeController({
    fixed,
    raft,
    status,
    leaderless,
    membership,
    cluster,
    saved,
    settled,
    view,
    forwarded,
    awaited: state.awaited,
  });
}

/** Returns the controller's state with its forwarded requests replaced. */
function withForwarded(state: ControllerState, forwarded: ForwardedRequests | undefined): ControllerState {
  return forwarded === state.forwarded
    ? state
    : makeController({ ...state, forwarded, awaited: state.awaited });
}

/**
 * Replaces the membership state, handles the events queued between its components, and updates the saved
 * state and the cluster id.
 */
function withMembership(
  state: ControllerState,
  changed: MembershipState,
  controller: ControllerContext,
  port: Port,
): ControllerState {
  const settled = handleMembershipEvents(changed, controller, port);
  const membership = port.events.has('voted')
    ? withParts(settled, { joining: markVoted(settled.joining) })
    : settled;
  if (membership === state.membership && port.saved === state.saved) return state;
  const { fixed, raft, status, leaderless, view, forwarded } = state;
  const { joining, bootstrap } = state.membership;
  const same = membership.joining === joining && membership.bootstrap === bootstrap;
  const cluster = same ? state.cluster : ownCluster(membership, raft.fixed.self);
  return makeController({
    fixed,
    raft,
    status,
    leaderless,
    membership,
    cluster,
    saved: port.saved,
    settled: port.settled,
    view,
    forwarded,
    awaited: state.awaited,
  });
}
