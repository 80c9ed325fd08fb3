import type { NodeId } from '../../process/process.ts';
import { assert } from '../../raft/index.ts';
import { promise, mayParticipate } from './acceptor.ts';
import { compareBallots, resetBackoff } from './bootstrap-state.ts';
import type { PaxosAttempt, BootstrapState } from './bootstrap-state.ts';
import type {
  Ballot,
  BootstrapDurable,
  Acceptance,
  InitialConfiguration,
  InitialMember,
  BootstrapAccepted,
  BootstrapContext,
  BootstrapRejection,
  BootstrapOutbox,
  BootstrapPromise,
} from './bootstrap-port.ts';
import { onQuorumAccepted } from './decision.ts';

/** Starts a Paxos round with a ballot higher than any seen. */
export function startAttempt(
  state: BootstrapState,
  context: BootstrapContext,
  out: BootstrapOutbox,
): BootstrapState {
  const { self } = context;
  const round = Math.max(state.highestRound, state.durable.promised.round) + 1;
  const ballot: Ballot = { round, node: self.node, incarnation: self.incarnation };
  // The node persists its own promise before sending the ballot, so it never reuses the ballot after a crash.
  const promised = promise(state, ballot, out);
  const attempt: PaxosAttempt = {
    ballot,
    promised: [self],
    highestAccepted: promised.durable.accepted,
    proposal: null,
    accepted: [],
    rejected: false,
  };
  const next = withAttempt(promised, attempt);
  const proposed = proposeIfPromised(next, attempt, context, out);
  return proposed === next ? resendRequests(next, context, out) : proposed;
}

/**
 * Resends the current Paxos prepare or accept message to the nodes that have not responded. The ballot stays
 * the same, so that earlier responses still count towards the quorum.
 */
export function resendRequests(
  state: BootstrapState,
  context: BootstrapContext,
  out: BootstrapOutbox,
): BootstrapState {
  const { attempt } = state;
  assert(attempt !== null, 'only an attempt has requests');
  const { deployment, bootstrapExpect: expect } = context.settings;
  const { ballot, proposal } = attempt;
  for (const { node, incarnation: to } of context.contacts) {
    if (proposal !== null) {
      if (attempt.accepted.includes(node)) continue;
      out.send(node, { kind: 'founding-accept', to, deployment, expect, ballot, charter: proposal });
    } else if (!attempt.promised.some((each) => each.node === node && each.incarnation === to)) {
      out.send(node, { kind: 'founding-prepare', to, deployment, expect, ballot });
    }
  }
  return state;
}

/** Handles an acceptor's promise. */
export function onPromise(
  state: BootstrapState,
  from: NodeId,
  message: BootstrapPromise,
  context: BootstrapContext,
  out: BootstrapOutbox,
): BootstrapState {
  const { attempt } = state;
  if (attempt === null || attempt.proposal !== null || !mayParticipate(context)) return state;
  if (compareBallots(attempt.ballot, message.ballot) !== 0) return state;
  const { incarnation, address } = message;
  const others = attempt.promised.filter(({ node }) => node !== from);
  const promised: readonly InitialMember[] = [...others, { node: from, incarnation, address }];
  const highestAccepted = higher(attempt.highestAccepted, message.accepted);
  const next = { ...attempt, promised, highestAccepted, accepted: [] };
  return proposeIfPromised(resetBackoff(withAttempt(state, next), context), next, context, out);
}

/** Handles an acceptor's acceptance. */
export function onAccepted(
  state: BootstrapState,
  from: NodeId,
  message: BootstrapAccepted,
  context: BootstrapContext,
  out: BootstrapOutbox,
): BootstrapState {
  const { attempt } = state;
  if (attempt === null || attempt.proposal === null || attempt.accepted.includes(from)) return state;
  if (compareBallots(attempt.ballot, message.ballot) !== 0) return state;
  return countAcceptance(state, attempt, attempt.proposal, from, context, out);
}

/** Handles an acceptor's rejection by recording its higher ballot, which the next attempt must exceed. */
export function onBallotRejected(state: BootstrapState, message: BootstrapRejection): BootstrapState {
  const { attempt } = state;
  if (attempt === null || compareBallots(attempt.ballot, message.ballot) !== 0) return state;

  const highestRound = Math.max(state.highestRound, message.promised.round);
  return { ...state, attempt: { ...attempt, rejected: true }, highestRound };
}

/**
 * Once a quorum has promised, persists and sends the proposal: the accepted value with the highest ballot, or else a
 * configuration of the nodes that promised.
 */
function proposeIfPromised(
  state: BootstrapState,
  attempt: PaxosAttempt,
  context: BootstrapContext,
  out: BootstrapOutbox,
): BootstrapState {
  const { ballot, promised, highestAccepted } = attempt;
  if (promised.length < context.settings.bootstrapExpect) return state;
  const initialConfig =
    highestAccepted === null
      ? initialConfigurationOf(promised, context.self.incarnation)
      : highestAccepted.charter;
  const durable: BootstrapDurable = {
    promised: state.durable.promised,
    accepted: { ballot, charter: initialConfig },
    decided: null,
    untold: [],
  };
  out.saveBootstrap(durable);
  const proposal = { ...attempt, proposal: initialConfig, accepted: [] };
  const proposing = { ...state, durable, attempt: proposal };
  return countAcceptance(
    resendRequests(proposing, context, out),
    proposal,
    initialConfig,
    context.self.node,
    context,
    out,
  );
}

function countAcceptance(
  state: BootstrapState,
  attempt: PaxosAttempt,
  proposal: InitialConfiguration,
  node: NodeId,
  context: BootstrapContext,
  out: BootstrapOutbox,
): BootstrapState {
  const accepted = [...attempt.accepted, node];
  const next = resetBackoff(withAttempt(state, { ...attempt, proposal, accepted }), context);
  return accepted.length < context.settings.bootstrapExpect
    ? next
    : onQuorumAccepted(next, proposal, context, out);
}

function initialConfigurationOf(promised: readonly InitialMember[], cluster: number): InitialConfiguration {
  return { cluster, founders: promised.toSorted((a, b) => a.node - b.node) };
}

function higher(a: Acceptance | null, b: Acceptance | null): Acceptance | null {
  if (a === null || b === null) return a ?? b;
  return compareBallots(a.ballot, b.ballot) < 0 ? b : a;
}

function withAttempt(state: BootstrapState, attempt: PaxosAttempt): BootstrapState {
  return { ...state, attempt };
}
