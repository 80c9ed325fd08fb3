import { faultKey } from '../../sim/index.ts';
import type { Micros, Objectives, NodeRef, TimedFault } from '../../sim/index.ts';
import type { Range } from '../../sim/format/yaml/quantity.ts';
import type { ClientOperation } from '../raft-cluster/client-state.ts';
import type { OperatorAction } from '../raft-cluster/operator-action.ts';
import type {
  ClusterSettings,
  NetworkSettings,
  WorkloadSettings,
  ChaosSettings,
  DiscoveryKeys,
} from './section-shapes.ts';
import type { BalancerKeys } from './balancer-shape.ts';
import type { ClusterRequest } from '../raft-cluster/system.ts';

/**
 * A scenario as its file states it. Durations are microseconds, shares are fractions. A {@link Range} is drawn from
 * once for each seed, unless its name says latency: then the world draws from it for each message or save. What is
 * absent was left out in the file: it has its default, or, in a swarm, is drawn (see `docs/scenario-format.md`).
 */
export interface Scenario {
  readonly name: string;
  readonly summary: string;
  readonly requirements?: readonly string[];
  /** What a run takes that is given no other. */
  readonly seed?: number | string;
  readonly system?: SystemKind;
  readonly cluster?: ClusterSettings;
  readonly network?: NetworkSettings;
  readonly disk?: DiskSettings;
  readonly clocks?: ClockSettings;
  readonly workload?: WorkloadSettings;
  readonly balancer?: BalancerKeys;
  readonly discovery?: DiscoveryKeys;
  /** Of a range, the seed draws a length. */
  readonly duration?: Range;
  readonly recovery?: Micros;
  readonly faults?: readonly ScenarioAction[];
  readonly requests?: readonly ScenarioRequest[];
  readonly chaos?: ChaosSettings;
  readonly objectives?: Objectives;
  readonly properties?: 'all' | readonly string[];
  readonly exercise?: readonly string[];
  readonly shrunkWith?: { readonly simulator: string; readonly property: string };
}

/** What is simulated: plain Raft members, controllers, or one or the other, as the seed decides. */
export const SYSTEM_KINDS = ['raft', 'controllers', 'either'] as const;

/** One of {@link SYSTEM_KINDS}. */
export type SystemKind = (typeof SYSTEM_KINDS)[number];

/** The disks where no fault says otherwise. */
interface DiskSettings {
  readonly latency?: Range;
}

/** The clocks where no fault says otherwise. */
interface ClockSettings {
  /** Each clock's rate error is drawn from ± this many parts per million. */
  readonly drift?: Range;
}

/** One client's operation at a fixed time. */
export interface ScenarioRequest {
  readonly at: Micros;
  readonly client: string;
  readonly operation: Extract<ClientOperation, { readonly op: 'put' | 'cas' | 'get' }>;
}

/**
 * One item of a scenario's list of faults: a fault, or an operator's action. `by` names the client that requests it;
 * without `by` the generator chooses.
 */
export type ScenarioAction =
  | TimedFault
  | { readonly at: Micros; readonly operator: OperatorAction; readonly by?: NodeRef };

/** The kinds of operator's action. */
export type OperatorKind = OperatorAction['kind'];

/** An operator's action of one kind. */
export type OperatorActionOf<K extends OperatorKind> = Extract<OperatorAction, { readonly kind: K }>;

/** What names the action in a scenario file. */
export function wordOf(action: ScenarioAction): string {
  return 'fault' in action ? faultKey(action.fault) : action.operator.kind;
}

/** An item of that list that is an operator's action of one kind. */
export type ActionOf<K extends OperatorKind> = Exclude<ScenarioAction, TimedFault> & {
  readonly operator: OperatorActionOf<K>;
};

/** Whether the item is an operator's action of this kind. */
export function isActionOf<K extends OperatorKind>(action: ScenarioAction, kind: K): action is ActionOf<K> {
  return 'operator' in action && action.operator.kind === kind;
}

/** The nodes that an operator's action names. */
export function namedBy(action: OperatorAction): readonly NodeRef[] {
  if (action.kind === 'transfer') return action.to === undefined ? [] : [action.to];
  return action.kind === 'join' && action.via !== undefined ? [action.node, action.via] : [action.node];
}

/** A request of a plan as an operator's action, if it is one. */
export function actionOf(request: ClusterRequest): OperatorAction | undefined {
  return request.kind === 'operation' || request.kind === 'http' || request.kind === 'lie'
    ? undefined
    : request;
}
