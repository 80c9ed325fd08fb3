import type { NodeId } from '../../process/process.ts';
import { KEEP_DATA, LEAVE_OR_RECOVER } from '../data-advice.ts';
import type { Contact } from '../discovery/discovery-port.ts';
import { onAccept, onPrepare, takesPart } from './acceptor.ts';
import { applyDecision, decided, onChosen, onChosenAck, tellFounders } from './chosen.ts';
import type {
  Charter,
  FoundingContext,
  FoundingMessage,
  FoundingOutbox,
  InitRefusal,
  InitRequest,
  FoundingDurable,
} from './founding-port.ts';
import { backOff, startWait, UNFOUNDED, withWait } from './founding-state.ts';
import type { FoundingState } from './founding-state.ts';
import { onAccepted, onOutbid, onPromise, resendRequests, startAttempt } from './proposer.ts';

/**
 * Starts the cluster bootstrap, or resumes it from the persisted state (`null` for an empty disk).
 * Single-decree Paxos (Lamport, "Paxos Made Simple", 2001) chooses one cluster, with quorums of
 * `bootstrapExpect` distinct nodes. Any two quorums intersect as long as the deployment has had fewer than
 * twice that many nodes, where a node that lost its disk counts again.
 */
export function startFounding(
  durable: FoundingDurable | null,
  context: FoundingContext,
  out: FoundingOutbox,
): FoundingState {
  const found = durable ?? UNFOUNDED;
  const { min } = context.settings.retry;
  const state: FoundingState = {
    durable: found,
    attempt: null,
    highestRound: found.promised.round,
    wait: min,
    armed: false,
    ready: isReady(context),
  };
  if (found.decided === null) return founds(state, context) ? startWait(state, out) : state;
  // The node may have crashed between persisting the decision and applying it.
  applyDecision(found.decided, context, out);
  tellFounders(state, out);
  return found.untold.length === 0 ? state : startWait(state, out);
}

/** Handles a bootstrap message. */
export function onFoundingMessage(
  state: FoundingState,
  from: NodeId,
  message: FoundingMessage,
  context: FoundingContext,
  out: FoundingOutbox,
): FoundingState {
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
      return onOutbid(state, message);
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
export function foundingDue(
  state: FoundingState,
  context: FoundingContext,
  out: FoundingOutbox,
): FoundingState {
  if (state.durable.decided !== null) {
    tellFounders(state, out);
    return state.durable.untold.length === 0 ? idle(state) : backOff(state, context, out);
  }
  if (!founds(state, context)) return idle(state);
  const ready = isReady(context);
  const looked = withReady(state, ready);
  if (!ready) return backOff(looked, context, out);
  const { attempt } = looked;
  const next =
    attempt === null || attempt.outbid
      ? startAttempt(looked, context, out)
      : resendRequests(looked, context, out);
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
export function contactSeen(
  state: FoundingState,
  contact: Contact,
  context: FoundingContext,
  out: FoundingOutbox,
): FoundingState {
  const { decided: charter } = state.durable;
  if (charter !== null) {
    if (contact.cluster === 0) {
      out.send(contact.node, { kind: 'founding-chosen', to: contact.incarnation, charter });
    }
    return state;
  }
  const ready = isReady(context);
  if (ready === state.ready && state.armed) return state;
  const looked = withReady(state, ready);
  if (!founds(state, context) || !ready) return looked;
  return startWait(withWait(looked, context.settings.retry.min, looked.armed), out);
}

/**
 * Returns whether this node has promised or accepted in a bootstrap whose outcome it does not know. It may be
 * an initial member, so it neither initializes nor joins a cluster until it knows.
 */
export function isUndecided(state: FoundingState): boolean {
  return state.durable.decided === null && state.durable.promised.round > 0;
}

/** Whether this node may act as a proposer; a node that belongs to a cluster never does. */
function founds(state: FoundingState, context: FoundingContext): boolean {
  return state.durable.decided === null && context.cluster === 0 && context.settings.bootstrapExpect > 0;
}

/**
 * Returns whether enough nodes are known to bootstrap a cluster, and there is no cluster to join instead. A
 * node waits for this without a timeout.
 */
function isReady(context: FoundingContext): boolean {
  return takesPart(context) && context.contacts.length + 1 >= context.settings.bootstrapExpect;
}

function idle(state: FoundingState): FoundingState {
  return { ...state, attempt: null, armed: false };
}

function withReady(state: FoundingState, ready: boolean): FoundingState {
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

/** Handles `cluster init`: bootstraps a single-node cluster, unless a cluster exists or may exist. */
export function onInit(
  state: FoundingState,
  request: number,
  _body: InitRequest,
  context: FoundingContext,
  out: FoundingOutbox,
): FoundingState {
  const code = refusal(state, context);
  if (code !== null) {
    out.respond(request, { kind: 'init-refused', code, message: REASONS[code] });
    return state;
  }
  const { self } = context;
  const charter: Charter = { cluster: self.incarnation, founders: [self] };
  const next = decided(state, charter, [], context, out);
  out.respond(request, { kind: 'init-done', cluster: charter.cluster });
  return next;
}

function refusal(state: FoundingState, context: FoundingContext): InitRefusal | null {
  if (context.cluster !== 0) return 'ALREADY_INITIALIZED';
  if (state.durable.decided !== null || context.connected) return 'CLUSTER_EXISTS';
  if (isUndecided(state)) return 'FOUNDING_UNDECIDED';
  return context.reserved ? 'RESERVED' : null;
}
