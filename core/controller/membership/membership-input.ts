import type { NodeId } from '../../process/process.ts';
import { assert, leaseUntil, memberWithId } from '../../raft/index.ts';
import type { RaftState } from '../../raft/index.ts';
import { NO_FORWARDED_REQUESTS } from '../forwarding/forwarding.ts';
import type { RequestingComponent } from '../component-events.ts';
import {
  onDiscoveryTimer,
  onDiscoveryMessage,
  restartSearch,
  startDiscovery,
  stopSearching,
} from '../discovery/index.ts';
import type { Contact } from '../discovery/index.ts';
import { NO_EVICTIONS, evictionDue, recordNewMembers, recordContact } from '../eviction/index.ts';
import {
  EMPTY_BOOTSTRAP_DURABLE,
  isInitialMember,
  onContactSeen,
  onBootstrapTimer,
  onBootstrapMessage,
  onInit,
  startBootstrap,
} from '../bootstrap/index.ts';
import { onGossipTimer, onGossipMessage, onIntroduction, startGossip } from '../gossip/index.ts';
import {
  onChangeResponse,
  onJoinContextChanged,
  onJoinMessage,
  onJoinRequest,
  onJoinTimer,
  startJoining,
} from '../joining/index.ts';
import type { ChangeResponse, JoinRequest } from '../joining/index.ts';
import { NOT_LEADING } from '../joining/leader-join-state.ts';
import type { ControllerMessage } from '../message.ts';
import {
  NO_OPERATIONS,
  NO_PREFERENCE,
  onOperateContextChanged,
  onOperateMessage,
  onOperateRequest,
  onOperateTimer,
  onRaftResponse,
  preferredDue,
} from '../operating/index.ts';
import type { RaftChangeResponse } from '../operating/index.ts';
import { OWN_JOIN } from '../port.ts';
import type { Port } from '../port.ts';
import type { Replicated } from '../replicated/replicated.ts';
import {
  ControllerJoinContext,
  ControllerOperateContext,
  discoveryContext,
  evictionContext,
  bootstrapContext,
  gossipContext,
  leads,
  ownCluster,
  preferredContext,
} from './controller-context.ts';
import type { ControllerContext } from './controller-context.ts';
import { withGossip, withParts } from './membership-state.ts';
import type {
  MembershipDurable,
  MembershipMessage,
  MembershipRequest,
  MembershipState,
} from './membership-state.ts';
import type { Micros } from '../../process/process.ts';

/** The timers of the membership components. */
export type MembershipTimer =
  | 'discovery'
  | 'founding'
  | 'gossip'
  | 'joining'
  | 'operating'
  | 'eviction'
  | 'preference';

/** Records a message of any kind from a member as a contact, for eviction. */
export function recordMemberContact(
  state: MembershipState,
  from: NodeId,
  message: ControllerMessage,
  { raft, now }: Pick<ControllerContext, 'raft' | 'now'>,
): MembershipState {
  const member = memberWithId(raft.configuration, from);
  if (member === undefined) return state;
  const lastContacts = recordContact(state.lastContacts, from, message, member.incarnation, now);
  return lastContacts === state.lastContacts ? state : withParts(state, { lastContacts });
}

/** Dispatches a membership message to its component. */
export function onMembershipMessage(
  state: MembershipState,
  from: NodeId,
  message: MembershipMessage,
  controller: ControllerContext,
  port: Port,
): MembershipState {
  switch (message.kind) {
    case 'hello':
    case 'hello-answer':
    case 'lookup':
    case 'lookup-answer':
    case 'register': {
      const context = discoveryContext(state, controller);
      return withParts(state, {
        discovery: onDiscoveryMessage(state.discovery, from, message, context, port),
      });
    }
    case 'founding-prepare':
    case 'founding-promise':
    case 'founding-accept':
    case 'founding-accepted':
    case 'founding-outbid':
    case 'founding-chosen':
    case 'founding-chosen-ack': {
      const context = bootstrapContext(state, controller);
      return withParts(state, {
        bootstrap: onBootstrapMessage(state.bootstrap, from, message, context, port),
      });
    }
    case 'gossip-ping':
    case 'gossip-ack':
    case 'gossip-ping-request': {
      const context = gossipContext(state, controller);
      return withGossip(state, onGossipMessage(state.gossip, from, message, context, port));
    }
    case 'operate-ask':
    case 'operate-redirect':
    case 'operate-done':
    case 'operate-refused': {
      const context = new ControllerOperateContext(state, controller);
      return withParts(state, {
        operating: onOperateMessage(state.operating, from, message, context, port),
      });
    }
    case 'join-ask':
    case 'join-redirect':
    case 'join-done':
    case 'join-refused':
    case 'join-check':
    case 'join-finding':
    case 'join-reserve':
    case 'join-reserved':
    case 'join-not-reserved':
    case 'join-release':
    case 'join-bind':
    case 'join-bound':
    case 'join-not-bound':
    case 'join-standing':
    case 'join-removed': {
      const context = new ControllerJoinContext(state, controller);
      return withParts(state, { joining: onJoinMessage(state.joining, from, message, context, port) });
    }
  }
}

/** Dispatches a timer to its component. */
export function onMembershipTimer(
  state: MembershipState,
  timer: MembershipTimer,
  controller: ControllerContext,
  port: Port,
): MembershipState {
  switch (timer) {
    case 'discovery':
      return withParts(state, {
        discovery: onDiscoveryTimer(state.discovery, discoveryContext(state, controller), port),
      });
    case 'founding':
      return withParts(state, {
        bootstrap: onBootstrapTimer(state.bootstrap, bootstrapContext(state, controller), port),
      });
    case 'gossip':
      return withGossip(state, onGossipTimer(state.gossip, gossipContext(state, controller), port));
    case 'joining':
      return withParts(state, {
        joining: onJoinTimer(state.joining, new ControllerJoinContext(state, controller), port),
      });
    case 'operating': {
      const context = new ControllerOperateContext(state, controller);
      return withParts(state, { operating: onOperateTimer(state.operating, context, port) });
    }
    case 'eviction':
      return evict(state, controller, port);
    case 'preference':
      return checkPreference(state, controller, port);
  }
}

/** Dispatches a client's or operator's request to its component. */
export function onMembershipRequest(
  state: MembershipState,
  id: number,
  body: MembershipRequest,
  controller: ControllerContext,
  port: Port,
): MembershipState {
  switch (body.kind) {
    case 'init':
      return withParts(state, {
        bootstrap: onInit(state.bootstrap, id, body, bootstrapContext(state, controller), port),
      });
    case 'join': {
      const context = new ControllerJoinContext(state, controller);
      return withParts(state, { joining: onJoinRequest(state.joining, id, body, context, port) });
    }
    case 'operate': {
      const context = new ControllerOperateContext(state, controller);
      return withParts(state, {
        operating: onOperateRequest(state.operating, id, body, context, port),
      });
    }
  }
}

/** Dispatches Raft's response to the component that made the request. */
export function routeRaftResponse(
  state: MembershipState,
  component: RequestingComponent,
  token: number,
  response: RaftChangeResponse,
  controller: ControllerContext,
  port: Port,
): MembershipState {
  switch (component) {
    case 'joining': {
      const context = new ControllerJoinContext(state, controller);
      const joining = onChangeResponse(state.joining, token, changeResponseOf(response), context, port);
      return withParts(state, { joining });
    }
    case 'operating': {
      const context = new ControllerOperateContext(state, controller);
      const operating = onRaftResponse(state.operating, token, response, context, port);
      return withParts(state, { operating });
    }
    case 'eviction':
    case 'preference':
      // These components observe the result in Raft's state.
      return state;
  }
}

/**
 * Converts Raft's response to a membership change into the join component's type. Refusal reasons that cannot
 * occur when a member is added become `UNKNOWN_OUTCOME`.
 */
function changeResponseOf(response: RaftChangeResponse): ChangeResponse {
  assert(response.kind !== 'transferred', 'a join requests no transfer');
  if (response.kind === 'changed') return response;
  switch (response.reason) {
    case 'NOT_LEADER':
    case 'BUSY':
    case 'UNKNOWN_OUTCOME':
    case 'CHANGE_IN_PROGRESS':
    case 'INVALID_CHANGE':
    case 'INCARNATION_REMOVED':
      return { kind: 'refused', reason: response.reason };
    case 'NOT_CAUGHT_UP':
    case 'TRANSFER_FAILED':
    case 'SESSION_EXPIRED':
    case 'STALE_SEQUENCE':
      return { kind: 'refused', reason: 'UNKNOWN_OUTCOME' };
  }
}

/**
 * Notifies the membership components that Raft's state has changed, for example its leader, term or
 * configuration, or the log's records of which members have completed their joins.
 */
export function onRaftChanged(
  state: MembershipState,
  before: RaftState<Replicated>,
  controller: ControllerContext,
  port: Port,
): MembershipState {
  const { raft } = controller;
  const known = trackNewMembers(state, before, controller);
  const leaseSince = leaseSinceAfter(known.leaseSince, before, controller);
  const checked =
    leaseSince === known.leaseSince
      ? known
      : checkPreference(evict(withParts(known, { leaseSince }), controller, port), controller, port);
  if (!affectsRequests(before, raft)) return checked;
  const joining = onJoinContextChanged(checked.joining, new ControllerJoinContext(checked, controller), port);
  const joined = withParts(checked, { joining });
  const operating = onOperateContextChanged(
    joined.operating,
    new ControllerOperateContext(joined, controller),
    port,
  );
  const operated = withParts(joined, { operating });
  const found = raft.leader >= 0 && before.leader < 0;
  const discovery = found ? stopSearching(operated.discovery) : operated.discovery;
  const moved = discovery === operated.discovery ? operated : withParts(operated, { discovery });
  // A preferred voter may have been added or removed, which restarts the handover delay.
  const changed = before.configuration.members !== raft.configuration.members;
  return changed ? checkPreference(moved, controller, port) : moved;
}

function trackNewMembers(
  state: MembershipState,
  before: RaftState<Replicated>,
  { raft, settings, now }: ControllerContext,
): MembershipState {
  const { members } = raft.configuration;
  if (settings.eviction.after === null || before.configuration.members === members) return state;
  const lastContacts = recordNewMembers(state.lastContacts, before.configuration.members, members, now);
  return lastContacts === state.lastContacts ? state : withParts(state, { lastContacts });
}

/** Whether the join and operator components must be notified of this change of Raft's state. */
function affectsRequests(before: RaftState<Replicated>, after: RaftState<Replicated>): boolean {
  return (
    before.leader !== after.leader ||
    before.role.kind !== after.role.kind ||
    before.durable.term !== after.durable.term ||
    before.durable.removed !== after.durable.removed ||
    before.configuration !== after.configuration ||
    before.replica.machine.bound !== after.replica.machine.bound ||
    (before.commit !== after.commit &&
      (before.configuration.index > before.commit || isReadyNow(before, after)))
  );
}

function isReadyNow(before: RaftState<Replicated>, after: RaftState<Replicated>): boolean {
  const role = after.role;
  return role.kind === 'leader' && before.commit < role.firstIndex && after.commit >= role.firstIndex;
}

/**
 * Returns the local time since which this leader has held its lease continuously, or -1. `since` is its value before
 * the step. A lease can also expire without a step of Raft, so `evict` checks it again.
 */
function leaseSinceAfter(
  since: Micros,
  before: RaftState<Replicated>,
  controller: ControllerContext,
): Micros {
  const { raft, now } = controller;
  if (before.role === raft.role) return since;
  if (!leads(controller)) return -1;
  return since >= 0 && leaseUntil(before) > now ? since : now;
}

/** On a leader, removes members that have been silent for too long. */
function evict(state: MembershipState, controller: ControllerContext, port: Port): MembershipState {
  const held = leads(controller) ? state : withParts(state, { leaseSince: -1 });
  const context = evictionContext(held, controller);
  return withParts(held, {
    eviction: evictionDue(held.eviction, controller.settings.eviction, context, port),
  });
}

/** Interval at which a leader polls whether a preferred voter has become eligible to lead. */
const PREFERENCE_POLL_INTERVAL = 1_000_000;

/** A leader that is not preferred transfers leadership to an eligible preferred voter. */
export function checkPreference(
  state: MembershipState,
  controller: ControllerContext,
  port: Port,
): MembershipState {
  const { raft, settings } = controller;
  if (raft.role.kind !== 'leader' && state.preference.candidate < 0) return state;
  const context = preferredContext(controller);
  const preference = preferredDue(state.preference, settings.preference, context, port);
  const waits = preference.candidate < 0 && context.holdsLease;
  // The leader must poll, because no event reports that a peer has caught up.
  if (waits && context.voters.length > 0) port.preferredAfter(PREFERENCE_POLL_INTERVAL);
  return preference === state.preference ? state : withParts(state, { preference });
}

/** Restarts discovery, as when there has been no leader for too long (requirement S4.5). */
export function restartDiscovery(
  state: MembershipState,
  controller: ControllerContext,
  port: Port,
): MembershipState {
  const members = controller.raft.configuration.members.map(({ id }) => id);
  const discovery = restartSearch(state.discovery, members, discoveryContext(state, controller), port);
  return withParts(state, { discovery });
}

/**
 * Handles and removes the events between membership components that are queued in `port`.
 *
 * `withMembership` in `handle-input.ts` calls it with the result of each handler in this file.
 */
export function handleMembershipEvents(
  state: MembershipState,
  controller: ControllerContext,
  port: Port,
): MembershipState {
  const { events } = port;
  if (events.isEmpty()) return state;
  let next = events.consume('own-join-completed') ? withParts(state, { isOwnJoinPending: false }) : state;
  // The node is uninitialized again, and no other node may ever contact it.
  if (events.consume('unbound')) next = restartDiscovery(next, controller, port);
  for (const { contact } of events.take('contacted')) {
    const bootstrap = onContactSeen(next.bootstrap, contact, bootstrapContext(next, controller), port);
    const gossip = onIntroduction(next.gossip, contact, gossipContext(next, controller), port);
    next = withParts(next, { bootstrap, gossip });
  }
  return events.consume('cluster-found') ? requestJoin(next, controller, port) : next;
}

/** An uninitialized node has found a cluster: submits its own join request, unless one is pending. */
function requestJoin(state: MembershipState, controller: ControllerContext, port: Port): MembershipState {
  const self = controller.raft.fixed.self;
  if (state.isOwnJoinPending || ownCluster(state, self) !== 0) return state;
  const { address, joinAs } = controller.settings;
  const request: JoinRequest = { kind: 'join', tag: 0, node: self, address, suffrage: joinAs };
  const joining = onJoinRequest(
    state.joining,
    OWN_JOIN,
    request,
    new ControllerJoinContext(state, controller),
    port,
  );
  return withParts(state, { joining, isOwnJoinPending: !port.events.consume('own-join-completed') });
}

/** Starts the membership components from the persisted state: joining, bootstrap, gossip and discovery. */
export function startMembership(
  disk: MembershipDurable,
  controller: ControllerContext,
  port: Port,
): MembershipState {
  // Each component's context reads the state of the others, so all first get a provisional state from the disk.
  const provisional = provisionalState(disk, controller);
  const { durable } = provisional.joining.target;
  const joining = startJoining(durable, new ControllerJoinContext(provisional, controller), port);
  const joined = withParts(provisional, { joining });
  const bootstrap = startBootstrap(disk.founding, bootstrapContext(joined, controller), port);
  // The decision alone gives an initial member its cluster id, and a crash may have come before it saved its Raft state.
  const { decided } = bootstrap.durable;
  if (decided !== null && isInitialMember(decided, controller.raft.fixed.self, durable.incarnation))
    port.initializeCluster(decided);
  const bootstrapped = withParts(joined, { bootstrap });
  const gossip = startGossip(gossipContext(bootstrapped, controller), port);
  const discovery = startDiscovery(discoveryContext(bootstrapped, controller), port);
  return handleMembershipEvents(withParts(bootstrapped, { gossip, discovery }), controller, port);
}

function provisionalState(disk: MembershipDurable, controller: ControllerContext): MembershipState {
  const { address, discovery } = controller.settings;
  const self = controller.raft.fixed.self;
  const joinDurable = disk.joining;
  const durable = disk.founding ?? EMPTY_BOOTSTRAP_DURABLE;
  const contact: Contact = { node: self, address, incarnation: joinDurable.incarnation, cluster: 0 };
  const discard = { gossipAfter: ignore, send: ignore, note: ignore };
  const context = {
    self: contact,
    discovery,
    settings: controller.settings.gossip,
    members: [],
    now: controller.now,
  };
  return {
    discovery: { known: [], rounds: 0, backoff: discovery.retry.min, repairing: false },
    bootstrap: {
      durable,
      attempt: null,
      highestRound: durable.promised.round,
      backoff: discovery.retry.min,
      armed: false,
      ready: false,
    },
    gossip: startGossip(context, discard),
    joining: {
      forwarding: NO_FORWARDED_REQUESTS,
      leading: NOT_LEADING,
      target: { durable: joinDurable, nextQueryAt: controller.now },
      wakeAt: Infinity,
    },
    operating: NO_OPERATIONS,
    eviction: NO_EVICTIONS,
    preference: NO_PREFERENCE,
    lastContacts: [],
    leaseSince: -1,
    isOwnJoinPending: false,
    apiDownUntil: 0,
  };
}

function ignore(): void {
  return;
}
