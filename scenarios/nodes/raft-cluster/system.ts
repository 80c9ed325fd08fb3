import {
  blankJoinDurable,
  controller,
  NO_BALLOT,
  replicatedMachine,
} from '../../../core/controller/index.ts';
import type { ControllerSettings, DiscoverySettings } from '../../../core/controller/index.ts';
import { initialDurable, raft } from '../../../core/raft/index.ts';
import type { Member, RaftOptions } from '../../../core/raft/index.ts';
import type { Disk, NodeIndex, NodeRef, NodeSpec, System } from '../../../sim/index.ts';
import { balancerProcess } from '../balancer/balancer.ts';
import type { BalancerSettings } from '../balancer/balancer-settings.ts';
import { serviceProcess } from '../discovery/service.ts';
import type { LieRequest, ServiceKind } from '../discovery/service-state.ts';
import type { ClientFixed, ClientOperation } from './client-state.ts';
import { clientProcess } from './client.ts';
import { refusalOf } from './connection-refused.ts';
import { digestOf, kindOf, payloadKinds, sizeOf } from './digest.ts';
import { isDirectRequest, directRequest, operationOf, commandOf } from './operator-action.ts';
import type { OperatorAction } from './operator-action.ts';
import { FOREIGN, outsiderProcess, outsiderSettings } from './outsiders.ts';
import type { Outsider } from './outsiders.ts';
import { propertyServedBy } from './property-served-by.ts';
import { isQuery } from './query.ts';
import type { Query } from './query.ts';
import { resolveSymbol } from './resolve-symbol.ts';
import { stateParts } from './state-parts.ts';
import { CLUSTER_STATES } from './states.ts';
import type { ClusterTypes } from './types.ts';

/** The size and the settings of a simulated Raft cluster. */
export interface ClusterLayout {
  /** The number of initial members, `ctrl1` to `ctrlN`. All are voters with prepared disks. */
  readonly voters: number;
  /**
   * The number of further nodes, from `ctrlN+1` on. They have blank disks, and are off until a plan starts
   * and joins them.
   */
  readonly spares: number;
  /** The nodes that are configured to join as learners. Default: none. */
  readonly learners?: readonly NodeIndex[];
  /** The further controllers, which must never join. Default: none. */
  readonly outsiders?: readonly Outsider[];
  /** The number of clients, from `client1` on. There is always one `operator` as well. */
  readonly clients: number;
  /** Set if the plan powers on the initial members. By default, they run from the start. */
  readonly staggered?: true;
  readonly options: RaftOptions;
  /** The settings that individual nodes override. */
  readonly perNode?: readonly NodeSettings[];
  /** The controllers' settings above Raft. Absent for plain Raft members. */
  readonly controller?: ControllerLayerSettings;
  readonly client: Omit<ClientFixed, 'self' | 'incarnation' | 'servers'>;
  /**
   * The settings of a load balancer named `balancer`, if there is one. Only controllers respond to health
   * checks.
   */
  readonly balancer?: BalancerSettings;
  /**
   * The seeds and discovery services. By default, each node has all others as seeds, and there is no service.
   */
  readonly discovery?: DiscoveryLayout;
  /**
   * The destination of the clients' requests: the members, or only the balancer. The operator always contacts
   * members.
   */
  readonly through?: 'members' | 'balancer';
}

/** The settings that one node overrides. */
export interface NodeSettings {
  readonly node: NodeIndex;
  readonly options: Partial<RaftOptions>;
  readonly controller?: Partial<ControllerLayerSettings>;
  /** Whether the node is a preferred leader. Default: as in the cluster's settings. */
  readonly preferredLeader?: boolean;
}

/** The seeds and services through which controllers discover each other. */
export interface DiscoveryLayout {
  /** The seeds of each node, by index. */
  readonly seeds: readonly (readonly NodeIndex[])[];
  /** The kind of each discovery service, in order. They are named `dns1`, `registry1`, and so on. */
  readonly services: readonly ServiceKind[];
}

/** A controller's settings, apart from Raft's. */
export type ControllerLayerSettings = Omit<
  ControllerSettings,
  'raft' | 'address' | 'discovery' | 'preferredLeader'
> & {
  /** The number of blank nodes that bootstrap a cluster together. */
  readonly bootstrapExpect: number;
  /** The number of initial voters, counted from the last, that are preferred leaders. */
  readonly preferredLeaders: number;
  /** The backoff between attempts at discovery, bootstrap and joining. */
  readonly retry: DiscoverySettings['retry'];
};

/**
 * The body of a plan's request: a client's operation, an operator's action, a query to a member, or
 * an order to a discovery service to respond wrongly.
 */
export type ClusterRequest = ClientOperation | OperatorAction | Query | LieRequest;

/** Name of the node that carries out operators' actions. */
export const OPERATOR = 'operator';

/** Name of the client that starts in the acceptance phase. */
export const NEW_CLIENT = 'new-client';

/** Name of the load balancer, if there is one. */
export const BALANCER = 'balancer';

/** Returns the name of the member or spare with the given zero-based index. */
export function memberName(index: number): string {
  return `ctrl${String(index + 1)}`;
}

/** Returns the name of the client with the given zero-based index. */
export function clientName(index: number): string {
  return `client${String(index + 1)}`;
}

/** Returns the names of the discovery services. Each kind is numbered from 1. */
export function serviceNames(services: readonly ServiceKind[]): readonly string[] {
  return services.map((kind, at) => {
    const before = services.slice(0, at).filter((each) => each === kind).length;
    return `${kind}${String(before + 1)}`;
  });
}

/**
 * Builds the system for a cluster of Raft members or controllers that replicate a key-value store, with
 * clients and an operator. The disks of the initial members are prepared with their common configuration.
 * Their incarnations are 1 to N, far below those that the world assigns.
 */
export function raftCluster(layout: ClusterLayout): System<ClusterTypes> {
  const memberCount = layout.voters + layout.spares;
  const members = Array.from({ length: layout.voters }, (_, id) => {
    return { id, incarnation: id + 1, suffrage: 'voter' as const };
  });
  const nodes: NodeSpec<ClusterTypes>[] = [];
  for (let id = 0; id < memberCount; id++) {
    const first = id < layout.voters;
    // If the nodes bootstrap the cluster themselves, all start blank.
    const prepared = first && (layout.controller?.bootstrapExpect ?? 0) === 0;
    nodes.push({
      name: memberName(id),
      group: 'member',
      process: memberProcess(layout, id),
      disk: prepared
        ? { kind: 'durable', durable: preparedDisk(layout, members, id + 1) }
        : { kind: 'blank' },
      autostart: first && layout.staggered === undefined,
    });
  }
  const servers = Array.from({ length: memberCount }, (_, id) => id);
  const balanced = layout.balancer !== undefined && layout.through === 'balancer';
  const settings = {
    attemptTimeout: layout.client.attemptTimeout,
    backoff: layout.client.backoff,
    patience: layout.client.patience,
    maxQueue: layout.client.maxQueue,
  };
  const direct = clientProcess({ servers, ...settings });
  // The balancer comes after all clients and the operator.
  const behind = balanced
    ? clientProcess({ servers: [memberCount + layout.clients + 1], ...settings })
    : direct;
  for (let i = 0; i < layout.clients; i++) nodes.push(clientNode(clientName(i), behind));
  nodes.push(clientNode(OPERATOR, direct));
  if (layout.balancer !== undefined) {
    const balancer = balancerProcess({ servers, settings: layout.balancer }, servers.map(memberName));
    nodes.push(clientNode(BALANCER, balancer));
  }
  // The discovery services follow the balancer.
  const services = layout.discovery?.services ?? [];
  const addressOf = (id: NodeIndex): string => addressIn(layout, id);
  const addresses = servers.map(addressOf);
  const lifetime = REGISTRATION_WAITS * (layout.controller?.retry.max ?? 0);
  serviceNames(services).forEach((name, at) => {
    const kind = services[at];
    if (kind === undefined) return;
    const process = serviceProcess({
      kind,
      deployment: DEPLOYMENT,
      addresses,
      named: layout.voters,
      lifetime,
    });
    nodes.push({ name, group: 'service', process, disk: { kind: 'blank' }, autostart: true });
  });
  for (const name of layout.outsiders ?? []) nodes.push(outsiderNode(layout, name, nodes.length));

  const byName = new Map(nodes.map((node, index) => [node.name, index]));
  return {
    nodes,
    messageKinds: payloadKinds,
    kindOf,
    digestOf,
    sizeOf,
    refusalOf,
    stateParts,
    propertyServedBy,
    resolve: (symbol, view) => resolveSymbol(symbol, view, memberCount),
    states: CLUSTER_STATES,
    roles: ['@leader'],
    translate(node, body, view) {
      const request = body as ClusterRequest;
      if (isQuery(request)) {
        const index = byName.get(node);
        if (layout.controller === undefined || index === undefined || index >= memberCount) return null;
        return { node: index, body: request };
      }
      if (request.kind === 'operation' || request.kind === 'lie') {
        const index = byName.get(node);
        return index === undefined ? null : { node: index, body: request };
      }
      // The client that the plan names sends the request, so that two can be pending; for a member the operator sends it.
      const named = byName.get(node);
      const carrier = named !== undefined && named >= memberCount ? named : byName.get(OPERATOR);
      const find = (ref: NodeRef): NodeIndex | undefined =>
        ref.startsWith('@') ? resolveSymbol(ref, view, memberCount)[0] : byName.get(ref);
      if (layout.controller !== undefined && isDirectRequest(request))
        return directRequest(request, find, addressOf, view);
      const operation =
        layout.controller === undefined
          ? operationOf(request, find, view)
          : commandOf(request, find, addressOf);
      return carrier === undefined || operation === null ? null : { node: carrier, body: operation };
    },
  };
}

/** The lifetime of a registry entry, as a multiple of the longest backoff between registrations. */
const REGISTRATION_WAITS = 3;

/** The name of the only simulated deployment. */
const DEPLOYMENT = 'lockstep';

/** Returns a controller's address. The outsiders, which follow the members and spares, share one. */
export function addressIn(
  { voters, spares }: Pick<ClusterLayout, 'voters' | 'spares'>,
  id: NodeIndex,
): string {
  return `tls:${id < voters + spares ? memberName(id) : FOREIGN}.lockstep:1280`;
}

function memberProcess(layout: ClusterLayout, id: NodeIndex): NodeSpec<ClusterTypes>['process'] {
  return layout.controller === undefined
    ? raft(raftOptionsOf(layout, id), replicatedMachine)
    : controller(settingsOfNode(layout, layout.controller, id));
}

function outsiderNode(layout: ClusterLayout, name: Outsider, id: NodeIndex): NodeSpec<ClusterTypes> {
  if (layout.controller === undefined) throw new Error('only a cluster of controllers has outsiders');
  const real = controller(outsiderSettings(name, settingsOfNode(layout, layout.controller, id)));
  const alone = [{ id, incarnation: id + 1, suffrage: 'voter' as const }];
  const disk: Disk<ClusterTypes> =
    name === FOREIGN ? { kind: 'durable', durable: preparedDisk(layout, alone, id + 1) } : { kind: 'blank' };
  const process = outsiderProcess(name, real, disk);
  return { name, group: 'service', process, disk: { kind: 'blank' }, autostart: true };
}

function raftOptionsOf({ options, perNode }: ClusterLayout, id: NodeIndex): RaftOptions {
  return { ...options, ...perNode?.find(({ node }) => node === id)?.options };
}

/** Returns the settings with which one controller runs. */
export function settingsOfNode(
  layout: ClusterLayout,
  above: ControllerLayerSettings,
  id: NodeIndex,
): ControllerSettings {
  const { perNode, voters, spares, clients, balancer, discovery } = layout;
  const all = Array.from({ length: voters + spares }, (_, node) => node).filter((node) => node !== id);
  // The first service follows the members, the clients, the operator and the balancer.
  const first = voters + spares + clients + 1 + (balancer === undefined ? 0 : 1);
  const own = perNode?.find(({ node }) => node === id);
  const { bootstrapExpect, retry, preferredLeaders: _count, ...shared } = { ...above, ...own?.controller };
  return {
    ...shared,
    raft: raftOptionsOf(layout, id),
    address: addressIn(layout, id),
    discovery: {
      deployment: DEPLOYMENT,
      seeds: discovery?.seeds[id] ?? all,
      services: (discovery?.services ?? []).map((_, at) => first + at),
      bootstrapExpect,
      retry,
    },
    joinAs: layout.learners?.includes(id) === true ? 'learner' : above.joinAs,
    preferredLeader: own?.preferredLeader ?? isPreferred(voters, above, id),
  };
}

/** Whether a node is preferred as leader. */
function isPreferred(voters: number, { preferredLeaders }: ControllerLayerSettings, id: NodeIndex): boolean {
  return id < voters && id >= voters - preferredLeaders;
}

function preparedDisk(
  layout: ClusterLayout,
  members: readonly Member[],
  incarnation: number,
): ClusterTypes['Durable'] {
  const durable = initialDurable(members, incarnation, replicatedMachine);
  if (layout.controller === undefined) return durable;
  // Prepare the disk as a bootstrap would leave it: the cluster's id is the incarnation of the first member.
  const founders = members.map(({ id, incarnation: each }) => {
    return { node: id, incarnation: each, address: addressIn(layout, id) };
  });
  const decided = { cluster: founders[0]?.incarnation ?? incarnation, founders };
  const founding = { promised: NO_BALLOT, accepted: null, decided, untold: [] };
  return { raft: durable, membership: { founding, joining: blankJoinDurable(incarnation) }, settled: 0 };
}

function clientNode(name: string, process: NodeSpec<ClusterTypes>['process']): NodeSpec<ClusterTypes> {
  return { name, group: 'client', process, disk: { kind: 'blank' }, autostart: true };
}
