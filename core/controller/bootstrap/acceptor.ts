import type { NodeId } from '../../process/process.ts';
import { compareBallots, armBootstrapTimer } from './bootstrap-state.ts';
import type { BootstrapState } from './bootstrap-state.ts';
import type {
  Ballot,
  BootstrapDurable,
  BootstrapAccept,
  BootstrapContext,
  BootstrapOutbox,
  BootstrapPrepare,
} from './bootstrap-port.ts';

/** Handles a Paxos prepare: persists a promise for its ballot, unless a higher one was promised. */
export function onPrepare(
  state: BootstrapState,
  from: NodeId,
  message: BootstrapPrepare,
  context: BootstrapContext,
  out: BootstrapOutbox,
): BootstrapState {
  const { ballot } = message;
  if (!shouldRespond(state, from, message, context, out)) return state;
  const { durable } = state;
  if (compareBallots(ballot, durable.promised) < 0) return rejectBallot(state, from, ballot, out);
  const next = compareBallots(ballot, durable.promised) > 0 ? promise(state, ballot, out) : state;
  const { incarnation, address } = context.self;
  out.send(from, {
    kind: 'founding-promise',
    ballot,
    incarnation,
    address,
    accepted: next.durable.accepted,
  });
  return armBootstrapTimer(next, out);
}

/** Handles a Paxos accept: persists the proposed initial configuration, unless a higher ballot was promised. */
export function onAccept(
  state: BootstrapState,
  from: NodeId,
  message: BootstrapAccept,
  context: BootstrapContext,
  out: BootstrapOutbox,
): BootstrapState {
  const { ballot, charter: initialConfig } = message;
  if (!shouldRespond(state, from, message, context, out)) return state;
  if (hasAccepted(state.durable, ballot)) {
    out.send(from, { kind: 'founding-accepted', ballot, incarnation: context.self.incarnation });
    return armBootstrapTimer(state, out);
  }
  if (compareBallots(ballot, state.durable.promised) < 0) return rejectBallot(state, from, ballot, out);
  const durable: BootstrapDurable = {
    promised: ballot,
    accepted: { ballot, charter: initialConfig },
    decided: null,
    untold: [],
  };
  out.saveBootstrap(durable);
  out.send(from, { kind: 'founding-accepted', ballot, incarnation: context.self.incarnation });
  return armBootstrapTimer(abandonAttempt(state, durable, ballot), out);
}

/** Returns whether the disk already holds the proposal of this ballot and no later promise, so that it needs no save. */
function hasAccepted({ accepted, promised }: BootstrapDurable, ballot: Ballot): boolean {
  return (
    accepted !== null &&
    compareBallots(accepted.ballot, ballot) === 0 &&
    compareBallots(promised, ballot) === 0
  );
}

/** Persists a promise for a new highest ballot, and abandons this node's own attempt in a lower one. */
export function promise(state: BootstrapState, ballot: Ballot, out: BootstrapOutbox): BootstrapState {
  const durable = { ...state.durable, promised: ballot };
  out.saveBootstrap(durable);
  return abandonAttempt(state, durable, ballot);
}

function abandonAttempt(state: BootstrapState, durable: BootstrapDurable, ballot: Ballot): BootstrapState {
  return { ...state, durable, attempt: null, highestRound: Math.max(state.highestRound, ballot.round) };
}

function rejectBallot(
  state: BootstrapState,
  from: NodeId,
  ballot: Ballot,
  out: BootstrapOutbox,
): BootstrapState {
  out.send(from, { kind: 'founding-outbid', ballot, promised: state.durable.promised });
  return state;
}

/**
 * Returns whether this node should act as a Paxos acceptor for a prepare or accept message. If an initial
 * configuration is already chosen, it sends that configuration to the proposer and returns false. Ignoring a
 * message is always safe.
 */
function shouldRespond(
  state: BootstrapState,
  from: NodeId,
  message: BootstrapPrepare | BootstrapAccept,
  context: BootstrapContext,
  out: BootstrapOutbox,
): boolean {
  const { self, settings } = context;
  if (message.to !== self.incarnation) return false;
  const { decided } = state.durable;
  if (decided !== null) {
    out.send(from, { kind: 'founding-chosen', to: message.ballot.incarnation, charter: decided });
    return false;
  }
  const { deployment, expect } = message;
  if (deployment !== settings.deployment || expect !== settings.bootstrapExpect) {
    out.note({ kind: 'founding-mismatch', from, deployment, expect });
    return false;
  }
  return mayParticipate(context);
}

/**
 * Returns whether this node may take part in a bootstrap. A node that belongs to a cluster, is reserved by
 * one or can reach one must not help to bootstrap another.
 */
export function mayParticipate(context: BootstrapContext): boolean {
  return context.cluster === 0 && !context.reserved && !context.connected;
}
