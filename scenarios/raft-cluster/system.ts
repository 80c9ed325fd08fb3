import { blankJoinDurable, controller, NO_BALLOT, replicatedMachine } from '../../core/controller/index.ts';
import type { ControllerSettings, DiscoverySettings, HttpRequest } from '../../core/controller/index.ts';
import { initialDurable, raft } from '../../core/raft/index.ts';
import type { Member, RaftOptions } from '../../core/raft/index.ts';
import type { NodeIndex, NodeRef, NodeSpec, System } from '../../sim/index.ts';
import { balancerProcess } from '../balancer/balancer.ts';
import type { BalancerSettings } from '../balancer/balancer-settings.ts';
import { serviceProcess } from '../discovery/service.ts';
import type { LieRequest, ServiceKind } from '../discovery/service-state.ts';
import type { ClientFixed, ClientOperation } from './client-state.ts';
import { clientProcess } from './client.ts';
import { digestOf, kindOf, payloadKinds, sizeOf } from './digest.ts';
import { FOREIGN, foreignController } from './foreign-controller.ts';
import { isDirectRequest, directRequest, operationOf, verbOf } from './operator-action.ts';
import type { OperatorAction } from './operator-action.ts';
import { propertyServedBy } from './property-served-by.ts';
import { resolveSymbol } from './resolve-symbol.ts';
import { stateParts } from './state-parts.ts';
import type { ClusterTypes } from './types.ts';

/** The size and the settings of a simulated Raft cluster. */
export interface ClusterShape {
  /** Members at the start: `ctrl1` … `ctrlN`, all voters, with prepared disks. */
  readonly voters: number;
  /** Further nodes with blank disks, not started: `ctrlN+1` …; a plan starts them and joins them. */
  readonly spares: number;
  /** Nodes whose settings say that they join as learners; absent: none. */
  readonly learners?: readonly NodeIndex[];
  /** Whether there is also an initialized controller of another cluster, named `foreign`; absent: no. */
  readonly foreign?: boolean;
  /** `client1` …; beside them there is always one `operator`. */
  readonly clients: number;
  /** The plan powers the first members on; absent: they are on from the start. */
  readonly staggered?: true;
  readonly options: RaftOptions;
  /** Nodes that have something for themselves. */
  readonly perNode?: readonly NodeSettings[];
  /** What the members do above Raft; absent: nothing, they are plain Raft members. */
  readonly controller?: AboveRaft;
  readonly client: Omit<ClientFixed, 'self' | 'incarnation' | 'servers'>;
  /** A load balancer in front of the members, named `balancer`; absent: none. Only controllers can be asked for health. */
  readonly balancer?: BalancerSettings;
  /** Where controllers look for each other; absent: each node has all others as seeds, and there is no service. */
  readonly discovery?: DiscoveryShape;
  /** Whom clients ask: the members, or the balancer alone. The operator always asks members. */
  readonly through?: 'members' | 'balancer';
}

/** What one node has for itself. */
export interface NodeSettings {
  readonly node: NodeIndex;
  readonly options: Partial<
    Pick<RaftOptions, 'snapshotThreshold' | 'trailingLogs' | 'maxInflight' | 'maxPending'>
  >;
  /** Absent: as the cluster's settings say. */
  readonly preferredLeader?: boolean;
}

/** Where controllers look for each other. */
export interface DiscoveryShape {
  /** By node: the seeds that its settings name. */
  readonly seeds: readonly (readonly NodeIndex[])[];
  /** `dns1`, `registry1`, … in this order. */
  readonly services: readonly ServiceKind[];
}

/** A controller's settings, apart from Raft's. */
export type AboveRaft = Omit<ControllerSettings, 'raft' | 'address' | 'discovery' | 'preferredLeader'> & {
  /** How many blank nodes found a cluster together. */
  readonly bootstrapExpect: number;
  /** How many of the voters at the start are preferred as leaders: the last ones. */
  readonly preferredLeaders: number;
  /** Between two attempts to find the others, to found a cluster, to be joined. */
  readonly retry: DiscoverySettings['retry'];
};

/** What a plan asks of a cluster: a client's operation, an operator's action, an HTTP request to a member, or a service's lie. */
export type ClusterRequest = ClientOperation | OperatorAction | HttpRequest | LieRequest;

/** Name of the node that carries out operators' actions. */
export const OPERATOR = 'operator';

/** Name of the load balancer, if there is one. */
export const BALANCER = 'balancer';

/** The name of the i-th member or spare, counting from 0. */
export function memberName(index: number): string {
  return `ctrl${String(index + 1)}`;
}

/** The name of the i-th client, counting from 0. */
export function clientName(index: number): string {
  return `client${String(index + 1)}`;
}

/** The names of the services, in order: each kind is counted from 1. */
export function serviceNames(services: readonly ServiceKind[]): readonly string[] {
  return services.map((kind, at) => {
    const before = services.slice(0, at).filter((each) => each === kind).length;
    return `${kind}${String(before + 1)}`;
  });
}

/**
 * A cluster of plain Raft members that replicate a key-value store, with clients and an operator, as a system to
 * simulate. The disks of the first members are prepared with the configuration of all of them; incarnations of
 * prepared disks are 1 … N (the world's own are far larger).
 */
export function raftCluster(shape: ClusterShape): System<ClusterTypes> {
  const memberCount = shape.voters + shape.spares;
  const members = Array.from({ length: shape.voters }, (_, id) => {
    return { id, incarnation: id + 1, suffrage: 'voter' as const };
  });
  const nodes: NodeSpec<ClusterTypes>[] = [];
  for (let id = 0; id < memberCount; id++) {
    const first = id < shape.voters;
    // Where nodes found their cluster themselves, all are blank.
    const prepared = first && (shape.controller?.bootstrapExpect ?? 0) === 0;
    nodes.push({
      name: memberName(id),
      group: 'member',
      process: memberProcess(shape, id, memberCount),
      disk: prepared ? { kind: 'durable', durable: preparedDisk(shape, members, id + 1) } : { kind: 'blank' },
      autostart: first && shape.staggered === undefined,
    });
  }
  const servers = Array.from({ length: memberCount }, (_, id) => id);
  const balanced = shape.balancer !== undefined && shape.through === 'balancer';
  const settings = {
    attemptTimeout: shape.client.attemptTimeout,
    backoff: shape.client.backoff,
    patience: shape.client.patience,
    maxQueue: shape.client.maxQueue,
  };
  const direct = clientProcess({ servers, ...settings });
  // The balancer comes after all clients and the operator.
  const behind = balanced
    ? clientProcess({ servers: [memberCount + shape.clients + 1], ...settings })
    : direct;
  for (let i = 0; i < shape.clients; i++) nodes.push(clientNode(clientName(i), behind));
  nodes.push(clientNode(OPERATOR, direct));
  if (shape.balancer !== undefined) {
    const balancer = balancerProcess({ servers, settings: shape.balancer }, servers.map(memberName));
    nodes.push(clientNode(BALANCER, balancer));
  }
  // The services come last: they stand wherever the balancer leaves off.
  const services = shape.discovery?.services ?? [];
  const addressOf = (id: NodeIndex): string => addressIn(shape, id);
  const addresses = servers.map(addressOf);
  const lifetime = REGISTRATION_WAITS * (shape.controller?.retry.max ?? 0);
  serviceNames(services).forEach((name, at) => {
    const kind = services[at];
    if (kind === undefined) return;
    const process = serviceProcess({
      kind,
      deployment: DEPLOYMENT,
      addresses,
      named: shape.voters,
      lifetime,
    });
    nodes.push({ name, group: 'service', process, disk: { kind: 'blank' }, autostart: true });
  });
  if (shape.foreign === true) {
    const id = nodes.length;
    const durable = preparedDisk(shape, [{ id, incarnation: id + 1, suffrage: 'voter' }], id + 1);
    const process = foreignController(memberProcess(shape, id, memberCount), durable);
    nodes.push({ name: FOREIGN, group: 'service', process, disk: { kind: 'blank' }, autostart: true });
  }

  const byName = new Map(nodes.map((node, index) => [node.name, index]));
  return {
    nodes,
    messageKinds: payloadKinds,
    kindOf,
    digestOf,
    sizeOf,
    stateParts,
    propertyServedBy,
    resolve: (symbol, view) => resolveSymbol(symbol, view, memberCount),
    roles: ['@leader'],
    translate(node, body, view) {
      const request = body as ClusterRequest;
      if (request.kind === 'http') {
        const index = byName.get(node);
        if (shape.controller === undefined || index === undefined || index >= memberCount) return null;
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
      if (shape.controller !== undefined && isDirectRequest(request))
        return directRequest(request, find, addressOf);
      const operation =
        shape.controller === undefined ? operationOf(request, find, view) : verbOf(request, find, addressOf);
      return carrier === undefined || operation === null ? null : { node: carrier, body: operation };
    },
  };
}

/** An entry of a registry outlives so many of the longest waits before it is told again. */
const REGISTRATION_WAITS = 3;

/** The one deployment that there is. */
const DEPLOYMENT = 'lockstep';

/** The only controller after the members and spares is the foreign one. */
function addressIn({ voters, spares }: ClusterShape, id: NodeIndex): string {
  return `tls:${id < voters + spares ? memberName(id) : FOREIGN}.lockstep:1280`;
}

function memberProcess(
  shape: ClusterShape,
  id: NodeIndex,
  memberCount: number,
): NodeSpec<ClusterTypes>['process'] {
  const { options: shared, perNode, controller: above, voters, spares, clients, balancer, discovery } = shape;
  const own = perNode?.find(({ node }) => node === id);
  const options = { ...shared, ...own?.options };
  if (above === undefined) return raft(options, replicatedMachine);
  const all = Array.from({ length: memberCount }, (_, node) => node).filter((node) => node !== id);
  // After the members, the clients, the operator and the balancer.
  const first = voters + spares + clients + 1 + (balancer === undefined ? 0 : 1);
  return controller({
    raft: options,
    heartbeat: above.heartbeat,
    stateSyncInterval: above.stateSyncInterval,
    leaderless: above.leaderless,
    address: addressIn(shape, id),
    discovery: {
      deployment: DEPLOYMENT,
      seeds: discovery?.seeds[id] ?? all,
      services: (discovery?.services ?? []).map((_, at) => first + at),
      bootstrapExpect: above.bootstrapExpect,
      retry: above.retry,
    },
    gossip: above.gossip,
    joinAs: shape.learners?.includes(id) === true ? 'learner' : above.joinAs,
    join: above.join,
    operate: above.operate,
    eviction: above.eviction,
    preferredLeader: own?.preferredLeader ?? isPreferred(voters, above, id),
    preference: above.preference,
    version: above.version,
  });
}

/** Whether a node is preferred as leader. */
function isPreferred(voters: number, { preferredLeaders }: AboveRaft, id: NodeIndex): boolean {
  return id < voters && id >= voters - preferredLeaders;
}

function preparedDisk(
  shape: ClusterShape,
  members: readonly Member[],
  incarnation: number,
): ClusterTypes['Durable'] {
  const durable = initialDurable(members, incarnation, replicatedMachine);
  if (shape.controller === undefined) return durable;
  // As a founding leaves it: the cluster is named after the first founder.
  const founders = members.map(({ id, incarnation: each }) => {
    return { node: id, incarnation: each, address: addressIn(shape, id) };
  });
  const decided = { cluster: founders[0]?.incarnation ?? incarnation, founders };
  const founding = { promised: NO_BALLOT, accepted: null, decided, untold: [] };
  return { raft: durable, membership: { founding, joining: blankJoinDurable(incarnation) }, settled: 0 };
}

function clientNode(name: string, process: NodeSpec<ClusterTypes>['process']): NodeSpec<ClusterTypes> {
  return { name, group: 'client', process, disk: { kind: 'blank' }, autostart: true };
}
