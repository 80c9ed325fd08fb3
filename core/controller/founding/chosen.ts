import type { NodeId } from '../../process/process.ts';
import { isFounder } from './founding-port.ts';
import type {
  Charter,
  FoundingChosen,
  FoundingChosenAck,
  FoundingContext,
  FoundingOutbox,
} from './founding-port.ts';
import { startWait } from './founding-state.ts';
import type { FoundingState } from './founding-state.ts';

/**
 * Handles the acceptance of this node's proposal by a quorum. Persists the chosen initial configuration, and
 * sends it to the initial members until they acknowledge it.
 */
export function chosen(
  state: FoundingState,
  charter: Charter,
  context: FoundingContext,
  out: FoundingOutbox,
): FoundingState {
  const untold: NodeId[] = [];
  for (const { node } of charter.founders) if (node !== context.self.node) untold.push(node);
  const next = decided(state, charter, untold, context, out);
  tellFounders(next, out);
  return untold.length === 0 ? next : startWait(next, out);
}

/** Handles the announcement of the chosen initial configuration, and acknowledges it once it is persisted. */
export function onChosen(
  state: FoundingState,
  from: NodeId,
  message: FoundingChosen,
  context: FoundingContext,
  out: FoundingOutbox,
): FoundingState {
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
  state: FoundingState,
  from: NodeId,
  message: FoundingChosenAck,
  out: FoundingOutbox,
): FoundingState {
  const { durable } = state;
  if (durable.decided?.cluster !== message.cluster || !durable.untold.includes(from)) return state;

  const untold = durable.untold.filter((node) => node !== from);
  const next = { ...durable, untold };
  out.saveFounding(next);
  return { ...state, durable: next, attempt: null };
}

/** Sends the chosen initial configuration to the initial members that have not acknowledged it. */
export function tellFounders(state: FoundingState, out: FoundingOutbox): void {
  const { decided: charter, untold } = state.durable;
  if (charter === null) return;
  for (const { node, incarnation: to } of charter.founders) {
    if (untold.includes(node)) out.send(node, { kind: 'founding-chosen', to, charter });
  }
}

/**
 * Applies the chosen initial configuration on an uninitialized node. An initial member initializes its Raft
 * state, and any other node joins the cluster.
 */
export function applyDecision(charter: Charter, context: FoundingContext, out: FoundingOutbox): void {
  if (context.cluster !== 0) return;
  if (isFounder(charter, context.self.node, context.self.incarnation)) out.found(charter);
  else out.joinFounded(charter);
}

/** Persists the chosen initial configuration, then applies it. */
export function decided(
  state: FoundingState,
  charter: Charter,
  untold: readonly NodeId[],
  context: FoundingContext,
  out: FoundingOutbox,
): FoundingState {
  const durable = { ...state.durable, decided: charter, untold };
  out.saveFounding(durable);
  out.note({ kind: 'founding-chosen', charter });
  applyDecision(charter, context, out);
  return { ...state, durable, attempt: null, wait: context.settings.retry.min };
}
