import type { NodeId } from '../../process/process.ts';
import { assert } from '../../raft/index.ts';
import { isInitialMember } from './bootstrap-port.ts';
import type {
  InitialConfiguration,
  BootstrapChosen,
  BootstrapChosenAck,
  BootstrapContext,
  BootstrapOutbox,
} from './bootstrap-port.ts';
import { armBootstrapTimer } from './bootstrap-state.ts';
import type { BootstrapState } from './bootstrap-state.ts';

/**
 * Handles the acceptance of this node's proposal by a quorum. Persists the chosen initial configuration, and
 * sends it to the initial members until they acknowledge it.
 */
export function onQuorumAccepted(
  state: BootstrapState,
  initialConfig: InitialConfiguration,
  context: BootstrapContext,
  out: BootstrapOutbox,
): BootstrapState {
  const unacknowledged: NodeId[] = [];
  for (const { node } of initialConfig.founders) if (node !== context.self.node) unacknowledged.push(node);
  const next = persistDecision(state, initialConfig, unacknowledged, context, out);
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
  const { charter: initialConfig, to } = message;
  const known = state.durable.decided?.cluster ?? context.cluster;
  let next = state;
  if (to === context.self.incarnation) {
    if (known !== 0 && known !== initialConfig.cluster) {
      out.note({ kind: 'founding-conflict', known, told: initialConfig.cluster });
    } else if (state.durable.decided === null) {
      next = persistDecision(state, initialConfig, [], context, out);
    }
  }
  // Another incarnation acknowledges too: the addressed one has lost its disk and never will.
  out.send(from, {
    kind: 'founding-chosen-ack',
    cluster: initialConfig.cluster,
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
  const { decided: initialConfig, untold: unacknowledged } = state.durable;
  assert(initialConfig !== null, 'only a chosen configuration is announced');
  for (const { node, incarnation: to } of initialConfig.founders) {
    if (unacknowledged.includes(node))
      out.send(node, { kind: 'founding-chosen', to, charter: initialConfig });
  }
}

/**
 * Applies the chosen initial configuration on an uninitialized node. An initial member initializes its Raft
 * state, and any other node joins the cluster.
 */
export function applyDecision(
  initialConfig: InitialConfiguration,
  context: BootstrapContext,
  out: BootstrapOutbox,
): void {
  if (context.cluster !== 0) return;
  if (isInitialMember(initialConfig, context.self.node, context.self.incarnation))
    out.initializeCluster(initialConfig);
  else out.joinBootstrappedCluster(initialConfig);
}

/** Persists the chosen initial configuration, then applies it. */
export function persistDecision(
  state: BootstrapState,
  initialConfig: InitialConfiguration,
  unacknowledged: readonly NodeId[],
  context: BootstrapContext,
  out: BootstrapOutbox,
): BootstrapState {
  const durable = { ...state.durable, decided: initialConfig, untold: unacknowledged };
  out.saveBootstrap(durable);
  out.note({ kind: 'founding-chosen', charter: initialConfig });
  applyDecision(initialConfig, context, out);
  return { ...state, durable, attempt: null, backoff: context.settings.retry.min };
}
