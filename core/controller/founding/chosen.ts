import type { NodeId } from '../../process/process.ts';
import { isInitialMember } from './founding-port.ts';
import type {
  InitialConfiguration,
  BootstrapChosen,
  BootstrapChosenAck,
  BootstrapContext,
  BootstrapOutbox,
} from './founding-port.ts';
import { armBootstrapTimer } from './founding-state.ts';
import type { BootstrapState } from './founding-state.ts';

/**
 * Handles the acceptance of this node's proposal by a quorum. Persists the chosen initial configuration, and
 * sends it to the initial members until they acknowledge it.
 */
export function onQuorumAccepted(
  state: BootstrapState,
  charter: InitialConfiguration,
  context: BootstrapContext,
  out: BootstrapOutbox,
): BootstrapState {
  const unacknowledged: NodeId[] = [];
  for (const { node } of charter.founders) if (node !== context.self.node) unacknowledged.push(node);
  const next = decided(state, charter, unacknowledged, context, out);
  announceDecision(next, out);
  return unacknowledged.length === 0 ? next : armBootstrapTimer(next, out);
}

/** Handles the announcement of the chosen initial configuration, and acknowledges it once it is persisted. */
export function onChosen(
  state: BootstrapState,
  from: NodeId,
  message: BootstrapChosen,
  context: BootstrapContext,
  out: BootstrapOutbox,
): BootstrapState {
  const { charter, to } = message;
  const known = state.durable.decided?.cluster ?? context.cluster;
  let next = state;
  if (to === context.self.incarnation) {
    if (known !== 0 && known !== charter.cluster) {
      out.note({ kind: 'founding-conflict', known, told: charter.cluster });
    } else if (state.durable.decided === null) {
      next = decided(state, charter, [], context, out);
    }
  }
  // Another incarnation acknowledges too: the addressed one has lost its disk and never will.
  out.send(from, {
    kind: 'founding-chosen-ack',
    cluster: charter.cluster,
    incarnation: context.self.incarnation,
  });
  return next;
}

/** Handles an initial member's acknowledgement of the chosen configuration. */
export function onChosenAck(
  state: BootstrapState,
  from: NodeId,
  message: BootstrapChosenAck,
  out: BootstrapOutbox,
): BootstrapState {
  const { durable } = state;
  if (durable.decided?.cluster !== message.cluster || !durable.untold.includes(from)) return state;

  const unacknowledged = durable.untold.filter((node) => node !== from);
  const next = { ...durable, untold: unacknowledged };
  out.saveBootstrap(next);
  return { ...state, durable: next, attempt: null };
}

/** Sends the chosen initial configuration to the initial members that have not acknowledged it. */
export function announceDecision(state: BootstrapState, out: BootstrapOutbox): void {
  const { decided: charter, untold: unacknowledged } = state.durable;
  if (charter === null) return;
  for (const { node, incarnation: to } of charter.founders) {
    if (unacknowledged.includes(node)) out.send(node, { kind: 'founding-chosen', to, charter });
  }
}

/**
 * Applies the chosen initial configuration on an uninitialized node. An initial member initializes its Raft
 * state, and any other node joins the cluster.
 */
export function applyDecision(
  charter: InitialConfiguration,
  context: BootstrapContext,
  out: BootstrapOutbox,
): void {
  if (context.cluster !== 0) return;
  if (isInitialMember(charter, context.self.node, context.self.incarnation)) out.initializeCluster(charter);
  else out.joinBootstrappedCluster(charter);
}

/** Persists the chosen initial configuration, then applies it. */
export function decided(
  state: BootstrapState,
  charter: InitialConfiguration,
  unacknowledged: readonly NodeId[],
  context: BootstrapContext,
  out: BootstrapOutbox,
): BootstrapState {
  const durable = { ...state.durable, decided: charter, untold: unacknowledged };
  out.saveBootstrap(durable);
  out.note({ kind: 'founding-chosen', charter });
  applyDecision(charter, context, out);
  return { ...state, durable, attempt: null, backoff: context.settings.retry.min };
}
