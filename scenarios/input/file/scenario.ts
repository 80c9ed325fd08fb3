import type { AcceptanceStep } from './scenario-keywords.ts';
import { faultKey } from '../../../sim/index.ts';
import type {
  AwaitedState,
  CommonScenario,
  Micros,
  Objectives,
  NodeRef,
  TimedFault,
} from '../../../sim/index.ts';
import type { Range } from '../../../sim/format/yaml/quantity.ts';
import type { ClientOperation } from '../../nodes/raft-cluster/client-state.ts';
import type { OperatorAction } from '../../nodes/raft-cluster/operator-action.ts';
import type {
  ClusterSettings,
  NetworkSettings,
  DiskSettings,
  WorkloadSettings,
  ChaosSettings,
  DiscoveryKeys,
} from './section-schemas.ts';
import type { BalancerKeys } from './balancer-schema.ts';
import { isQuery } from '../../nodes/raft-cluster/query.ts';
import type { ClusterRequest } from '../../nodes/raft-cluster/system.ts';

/**
 * A scenario as its file states it. Durations are in microseconds, and shares are fractions. Each seed draws
 * one value from a {@link Range}, except for latencies, which are drawn for each message or save. An omitted
 * key has its default, or is drawn in a swarm (see `docs/guides/scenarios.md`).
 */
export interface Scenario {
  readonly name: string;
  readonly summary: string;
  readonly requirements?: readonly string[];
  /** The default seed of a run. */
  readonly seed?: number | string;
  readonly system?: SystemKind;
  readonly upgradeFrom?: string;
  readonly cluster?: ClusterSettings;
  readonly network?: NetworkSettings;
  readonly disk?: DiskSettings;
  readonly clocks?: ClockSettings;
  readonly workload?: WorkloadSettings;
  readonly balancer?: BalancerKeys;
  readonly discovery?: DiscoveryKeys;
  /** The duration of the chaos phase. Each seed draws a length from the range. */
  readonly duration?: Range;
  readonly recovery?: Micros;
  /** The routine of the acceptance phase, which follows the recovery. Default: there is no such phase. */
  readonly acceptance?: 'drawn' | readonly AcceptanceStep[];
  readonly faults?: readonly ScenarioAction[];
  readonly requests?: readonly ScenarioRequest[];
  readonly chaos?: ChaosSettings;
  readonly objectives?: Objectives;
  readonly properties?: 'all' | readonly string[];
  readonly exercise?: readonly string[];
  readonly shrunkWith?: NonNullable<CommonScenario['shrunkWith']>;
}

/**
 * The systems that a scenario can simulate: plain Raft members, controllers, or either, as the seed decides.
 */
export const SYSTEM_KINDS = ['raft', 'controllers', 'either'] as const;

/** One of {@link SYSTEM_KINDS}. */
export type SystemKind = (typeof SYSTEM_KINDS)[number];

/** The behaviour of the clocks in the absence of faults. */
interface ClockSettings {
  /** Each clock's rate error is drawn from ± this many parts per million. */
  readonly drift?: Range;
}

/** One client's operation at a fixed time. */
export interface ScenarioRequest {
  readonly at: Micros;
  readonly after?: AwaitedState;
  readonly client: string;
  readonly operation: Extract<ClientOperation, { readonly op: 'put' | 'cas' | 'get' }>;
}

/**
 * One item of a scenario's list of faults: a fault, or an operator's action. `by` names the client that requests it;
 * without `by` the generator chooses.
 */
export type ScenarioAction =
  | TimedFault
  | {
      readonly at: Micros;
      readonly after?: AwaitedState;
      readonly operator: OperatorAction;
      readonly by?: NodeRef;
    };

/** The kinds of operator's action. */
export type OperatorKind = OperatorAction['kind'];

/** An operator's action of one kind. */
export type OperatorActionOf<K extends OperatorKind> = Extract<OperatorAction, { readonly kind: K }>;

/** Returns the key that identifies the action in a scenario file. */
export function actionKeyOf(action: ScenarioAction): string {
  return 'fault' in action ? faultKey(action.fault) : action.operator.kind;
}

/** An item of a scenario's `faults` that is an operator's action of one kind. */
export type ActionOf<K extends OperatorKind> = Exclude<ScenarioAction, TimedFault> & {
  readonly operator: OperatorActionOf<K>;
};

/** Whether the item is an operator's action of this kind. */
export function isActionOf<K extends OperatorKind>(action: ScenarioAction, kind: K): action is ActionOf<K> {
  return 'operator' in action && action.operator.kind === kind;
}

/** Returns the nodes that an operator's action names. */
export function nodesOfAction(action: OperatorAction): readonly NodeRef[] {
  const subject = action.kind === 'transfer' ? action.to : action.node;
  return [subject, 'via' in action ? action.via : undefined].filter((ref) => ref !== undefined);
}

/** Returns a plan's request as an operator's action, or undefined if it is not one. */
export function actionOf(request: ClusterRequest): OperatorAction | undefined {
  return request.kind === 'operation' || request.kind === 'lie' || isQuery(request) ? undefined : request;
}

/** Returns whether an action is an upgrade or a downgrade. */
export function changesVersion(action: ScenarioAction): boolean {
  return 'fault' in action && action.fault.kind === 'restart' && action.fault.version !== undefined;
}
