import type { Hint } from '../../../core/controller/index.ts';
import type { Disk, Input, Micros, NodeIndex, Outbox, Process } from '../../../sim/index.ts';
import { asService } from '../raft-cluster/types.ts';
import type { ClusterTypes } from '../raft-cluster/types.ts';
import type { LookupResult, LieRequest, Registration, ServiceFixed, ServiceState } from './service-state.ts';

type Out = Outbox<ClusterTypes>;

/** The index of the timer that ends a period of wrong responses. */
const LIE_END_TIMER = 0;

/**
 * Returns a simulated DNS or registry that responds to controllers' lookups (requirement S0.2). It responds
 * correctly unless the run's fault plan orders wrong responses for a while.
 */
export function serviceProcess(service: ServiceFixed): Process<ClusterTypes> {
  return {
    timers: ['truth'],
    start(_self: NodeIndex, _disk: Disk<ClusterTypes>, _incarnation: number, now: Micros): ServiceState {
      return { service, registered: [], lying: null, truthSince: now };
    },
    step(state: ClusterTypes['State'], input: Input<ClusterTypes>, now: Micros, out: Out) {
      const known = asService(state);
      return known === undefined ? state : handleInput(known, input, now, out);
    },
  };
}

function handleInput(state: ServiceState, input: Input<ClusterTypes>, now: Micros, out: Out): ServiceState {
  switch (input.kind) {
    case 'timer':
      return { ...state, lying: null, truthSince: now };
    case 'request':
      return input.body.kind === 'lie' ? lying(state, input.body, out) : state;
    case 'receive': {
      const { from, message } = input;
      if (message.kind === 'register') return registered(state, from, message.deployment, now);
      if (message.kind !== 'lookup' || message.deployment !== state.service.deployment) return state;
      const contacts = lookupResultOf(state, now);
      if (contacts !== null) out.send(from, { kind: 'lookup-answer', contacts });
      return state;
    }
  }
}

function lying(state: ServiceState, request: LieRequest, out: Out): ServiceState {
  const { lie, nodes } = request;
  out.setTimer(LIE_END_TIMER, request.for, request.for);
  return { ...state, lying: { lie, nodes } };
}

function registered(state: ServiceState, node: NodeIndex, deployment: string, now: Micros): ServiceState {
  const { service } = state;
  if (service.kind !== 'registry' || deployment !== service.deployment) return state;
  const others = liveEntries(state, now).filter((each) => each.node !== node);
  const entries = [...others, { node, at: now }].sort((a, b) => a.node - b.node);
  return { ...state, registered: entries };
}

/** Returns the entries that have not expired. */
function liveEntries({ service, registered: entries }: ServiceState, now: Micros): readonly Registration[] {
  return entries.filter(({ at }) => now - at < service.lifetime);
}

/** Returns the nodes that the discovery service lists when it responds correctly. */
function truthOf(state: ServiceState, now: Micros): readonly NodeIndex[] {
  const { service } = state;
  if (service.kind === 'registry') return liveEntries(state, now).map(({ node }) => node);
  return Array.from({ length: service.named }, (_, node) => node);
}

/** Returns the service's response to a lookup, or null if it stays silent. */
function lookupResultOf(state: ServiceState, now: Micros): LookupResult | null {
  const { lying: lie } = state;
  const truth = truthOf(state, now);
  switch (lie?.lie) {
    case undefined:
      return hints(state, truth);
    case 'stale':
      return hints(state, lie?.nodes ?? []);
    case 'partial':
      return hints(
        state,
        truth.filter((node) => lie?.nodes.includes(node) === true),
      );
    case 'missing':
      return [];
    case 'silent':
      return null;
    case 'wrong':
      return wrongHints(state);
  }
}

function hints({ service }: ServiceState, nodes: readonly NodeIndex[]): LookupResult {
  return nodes.map((node): Hint => {
    return { node, address: service.addresses[node] ?? '', deployment: service.deployment };
  });
}

/**
 * Returns wrong hints: a node of another deployment, an invalid address, a client, and an address without a
 * node.
 */
function wrongHints({ service }: ServiceState): LookupResult {
  const { addresses, deployment } = service;
  return [
    { node: 0, address: addresses[0] ?? '', deployment: 'elsewhere' },
    { node: 1, address: 'ctrl2', deployment },
    { node: addresses.length, address: 'tls:client1.lockstep:1280', deployment },
    { node: -1, address: 'tls:nobody.lockstep:1280', deployment },
  ];
}
