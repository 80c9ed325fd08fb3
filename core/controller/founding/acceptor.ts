import type { NodeId } from '../../process/process.ts';
import { compareBallots, startWait } from './founding-state.ts';
import type { FoundingState } from './founding-state.ts';
import type {
  Ballot,
  FoundingDurable,
  FoundingAccept,
  FoundingContext,
  FoundingOutbox,
  FoundingPrepare,
} from './founding-port.ts';

/** Handles a Paxos prepare: persists a promise for its ballot, unless a higher one was promised. */
export function onPrepare(
  state: FoundingState,
  from: NodeId,
  message: FoundingPrepare,
  context: FoundingContext,
  out: FoundingOutbox,
): FoundingState {
  const { ballot } = message;
  if (!answers(state, from, message, context, out)) return state;
  const { durable } = state;
  if (compareBallots(ballot, durable.promised) < 0) return outbid(state, from, ballot, out);
  const next = compareBallots(ballot, durable.promised) > 0 ? promise(state, ballot, out) : state;
  const { incarnation, address } = context.self;
  out.send(from, {
    kind: 'founding-promise',
    ballot,
    incarnation,
    address,
    accepted: next.durable.accepted,
  });
  return startWait(next, out);
}

/** Handles a Paxos accept: persists the proposed initial configuration, unless a higher ballot was promised. */
export function onAccept(
  state: FoundingState,
  from: NodeId,
  message: FoundingAccept,
  context: FoundingContext,
  out: FoundingOutbox,
): FoundingState {
  const { ballot, charter } = message;
  if (!answers(state, from, message, context, out)) return state;
  if (compareBallots(ballot, state.durable.promised) < 0) return outbid(state, from, ballot, out);
  const durable: FoundingDurable = {
    promised: ballot,
    accepted: { ballot, charter },
    decided: null,
    untold: [],
  };
  out.saveFounding(durable);
  out.send(from, { kind: 'founding-accepted', ballot, incarnation: context.self.incarnation });
  return startWait(abandonAttempt(state, durable, ballot), out);
}

/** Persists a promise for a new highest ballot, and abandons this node's own attempt in a lower one. */
export function promise(state: FoundingState, ballot: Ballot, out: FoundingOutbox): FoundingState {
  const durable = { ...state.durable, promised: ballot };
  out.saveFounding(durable);
  return abandonAttempt(state, durable, ballot);
}

function abandonAttempt(state: FoundingState, durable: FoundingDurable, ballot: Ballot): FoundingState {
  const { attempt } = state;
  const own = attempt !== null && compareBallots(attempt.ballot, ballot) >= 0;
  const highestRound = Math.max(state.highestRound, ballot.round);
  return { ...state, durable, attempt: own ? attempt : null, highestRound };
}

function outbid(state: FoundingState, from: NodeId, ballot: Ballot, out: FoundingOutbox): FoundingState {
  out.send(from, { kind: 'founding-outbid', ballot, promised: state.durable.promised });
  return state;
}

/**
 * Whether this node acts as an acceptor for the message. If a value is already chosen, sends that instead. Not
 * responding is always safe.
 */
function answers(
  state: FoundingState,
  from: NodeId,
  message: FoundingPrepare | FoundingAccept,
  context: FoundingContext,
  out: FoundingOutbox,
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
  return takesPart(context);
}

/**
 * Returns whether this node may take part in a bootstrap. A node that belongs to a cluster, is reserved by
 * one or can reach one must not help to bootstrap another.
 */
export function takesPart(context: FoundingContext): boolean {
  return context.cluster === 0 && !context.reserved && !context.connected;
}
