import type { NodeId } from '../../process/process.ts';
import { KEEP_DATA, LEAVE_OR_RECOVER } from '../data-advice.ts';
import type { Contact } from '../discovery/discovery-port.ts';
import { onAccept, onPrepare, mayParticipate } from './acceptor.ts';
import { applyDecision, persistDecision, onChosen, onChosenAck, announceDecision } from './decision.ts';
import type {
  InitialConfiguration,
  BootstrapContext,
  BootstrapMessage,
  BootstrapOutbox,
  InitRefusal,
  InitRequest,
  BootstrapDurable,
} from './bootstrap-port.ts';
import { backOff, armBootstrapTimer, EMPTY_BOOTSTRAP_DURABLE, withWait } from './bootstrap-state.ts';
import type { BootstrapState } from './bootstrap-state.ts';
import { onAccepted, onBallotRejected, onPromise, resendRequests, startAttempt } from './proposer.ts';

/**
 * Starts the cluster bootstrap, or resumes it from the persisted state (`null` for an empty disk).
 * Single-decree Paxos (Lamport, "Paxos Made Simple", 2001) chooses one cluster, with quorums of
 * `bootstrapExpect` distinct nodes. Any two quorums intersect as long as the deployment has had fewer than
 * twice that many nodes, where a node that lost its disk counts again.
 */
export function startBootstrap(
  durable: BootstrapDurable | null,
  context: BootstrapContext,
  out: BootstrapOutbox,
): BootstrapState {
  const persisted = durable ?? EMPTY_BOOTSTRAP_DURABLE;
  const { min } = context.settings.retry;
  const state: BootstrapState = {
    durable: persisted,
    attempt: null,
    highestRound: persisted.promised.round,
    backoff: min,
    armed: false,
    ready: isReady(context),
  };
  if (persisted.decided === null) return mayPropose(context) ? armBootstrapTimer(state, out) : state;
  // The node may have crashed between persisting the decision and applying it.
  applyDecision(persisted.decided, context, out);
  announceDecision(state, out);
  return persisted.untold.length === 0 ? state : armBootstrapTimer(state, out);
}

/** Handles a bootstrap message. */
export function onBootstrapMessage(
  state: BootstrapState,
  from: NodeId,
  message: BootstrapMessage,
  context: BootstrapContext,
  out: BootstrapOutbox,
): BootstrapState {
  switch (message.kind) {
    case 'founding-prepare':
      return onPrepare(state, from, message, context, out);
    case 'founding-promise':
      return onPromise(state, from, message, context, out);
    case 'founding-accept':
      return onAccept(state, from, message, context, out);
    case 'founding-accepted':
      return onAccepted(state, from, message, context, out);
    case 'founding-outbid':
      return onBallotRejected(state, message);
    case 'founding-chosen':
      return onChosen(state, from, message, context, out);
    case 'founding-chosen-ack':
      return onChosenAck(state, from, message, out);
  }
}

/**
 * Handles the bootstrap timer: resends the decision to the initial members, resends requests to the
 * acceptors, or starts a new ballot.
 */
export function onBootstrapTimer(
  state: BootstrapState,
  context: BootstrapContext,
  out: BootstrapOutbox,
): BootstrapState {
  if (state.durable.decided !== null) {
    announceDecision(state, out);
    return state.durable.untold.length === 0 ? idle(state) : backOff(state, context, out);
  }
  if (!mayPropose(context)) return idle(state);
  const ready = isReady(context);
  const checked = withReady(state, ready);
  if (!ready) return backOff(checked, context, out);
  const { attempt } = checked;
  const next =
    attempt === null || attempt.rejected
      ? startAttempt(checked, context, out)
      : resendRequests(checked, context, out);
  // An attempt that needs no other node has already been decided.
  return next.durable.decided === null ? backOff(next, context, out) : next;
}

/**
 * Handles a contact that discovery has heard from. If the contact is uninitialized, it is in
 * `context.contacts` and is sent the chosen initial configuration: an initial member may not know it yet, and
 * a node that has only promised would wait for the outcome forever. Thus every joining node knows the
 * configuration and passes it on, even after the initial members have left. If nothing is chosen yet, the
 * contact may complete a quorum.
 */
export function onContactSeen(
  state: BootstrapState,
  contact: Contact,
  context: BootstrapContext,
  out: BootstrapOutbox,
): BootstrapState {
  const { decided: initialConfig } = state.durable;
  if (initialConfig !== null) {
    if (contact.cluster === 0) {
      out.send(contact.node, { kind: 'founding-chosen', to: contact.incarnation, charter: initialConfig });
    }
    return state;
  }
  const ready = isReady(context);
  if (ready === state.ready && state.armed) return state;
  const checked = withReady(state, ready);
  if (!mayPropose(context) || !ready) return checked;
  return armBootstrapTimer(withWait(checked, context.settings.retry.min, checked.armed), out);
}

/**
 * Returns whether this node has promised or accepted in a bootstrap whose outcome it does not know. It may be
 * an initial member, so it neither initializes nor joins a cluster until it knows.
 */
export function isUndecided(state: BootstrapState): boolean {
  return state.durable.decided === null && state.durable.promised.round > 0;
}

/** Whether this node may propose while nothing is chosen; a node that belongs to a cluster never does. */
function mayPropose(context: BootstrapContext): boolean {
  return context.cluster === 0 && context.settings.bootstrapExpect > 0;
}

/**
 * Returns whether enough nodes are known to bootstrap a cluster, and there is no cluster to join instead. A
 * node waits for this without a timeout.
 */
function isReady(context: BootstrapContext): boolean {
  return mayParticipate(context) && context.contacts.length + 1 >= context.settings.bootstrapExpect;
}

function idle(state: BootstrapState): BootstrapState {
  return { ...state, attempt: null, armed: false };
}

function withReady(state: BootstrapState, ready: boolean): BootstrapState {
  if (ready === state.ready) return state;
  return { ...state, ready };
}

const REASONS: Readonly<Record<InitRefusal, string>> = {
  ALREADY_INITIALIZED: `this controller belongs to a cluster already. ${LEAVE_OR_RECOVER} ${KEEP_DATA}`,
  FOUNDING_UNDECIDED: `this controller takes part in the founding of a cluster that is not decided yet; let the others that take part run. ${KEEP_DATA}`,
  RESERVED:
    'this controller is reserved by a cluster that wants it to join; wait until it has joined or the reservation has run out',
  CLUSTER_EXISTS: 'a cluster of this deployment is in reach; join that one instead of founding another',
};

/**
 * Handles the operator's `cluster init` request by bootstrapping a cluster with this node as its only member.
 * Refuses if the deployment already has a cluster, or an undecided bootstrap may create one.
 */
export function onInit(
  state: BootstrapState,
  request: number,
  _body: InitRequest,
  context: BootstrapContext,
  out: BootstrapOutbox,
): BootstrapState {
  const code = initRefusalOf(state, context);
  if (code !== null) {
    out.respond(request, { kind: 'init-refused', code, message: REASONS[code] });
    return state;
  }
  const { self } = context;
  const initialConfig: InitialConfiguration = { cluster: self.incarnation, founders: [self] };
  const next = persistDecision(state, initialConfig, [], context, out);
  out.respond(request, { kind: 'init-done', cluster: initialConfig.cluster });
  return next;
}

function initRefusalOf(state: BootstrapState, context: BootstrapContext): InitRefusal | null {
  if (context.cluster !== 0) return 'ALREADY_INITIALIZED';
  if (state.durable.decided !== null || context.connected) return 'CLUSTER_EXISTS';
  if (isUndecided(state)) return 'FOUNDING_UNDECIDED';
  return context.reserved ? 'RESERVED' : null;
}
