import type { EventOrder } from '../../primitives/plan/event-order.ts';
import type { FaultPlan } from '../../primitives/plan/fault-plan.ts';
import type { Features } from '../results/activity.ts';
import type { Objectives } from '../../checks/service/objectives.ts';
import type { RunSpan, WorldProfile } from '../../world/spec/system.ts';
import type { Calibration } from './calibration.ts';
import type { SettingValues } from './settings.ts';

/**
 * The input of a run, as JSON. With the code, it determines the run. A seed generates it, a trace stores it, and
 * shrinking reduces it.
 *
 * ```ts
 * const input = lock.generate(42);
 * const calm = { ...input, plan: { ...input.plan, faults: [] } };
 * run(lock.build(calm));
 * ```
 */
export interface SystemInput {
  /** Seed of the latencies, losses and timer delays. */
  readonly seed: number | string;
  readonly profile: WorldProfile;
  readonly plan: FaultPlan;
  readonly span: RunSpan;
  /** An explicit order of all events, as found by the model checker. Default: the seed decides. */
  readonly order?: EventOrder;
  /** For a service: the measurements that the plan was generated from. They do not affect the run. */
  readonly calibration?: Pick<Calibration, 'start' | 'serviceTime'>;
  /** Values of the system's settings, if it has any. */
  readonly settings?: SettingValues;
  /** Service-level objectives. Default: none. */
  readonly objectives?: Objectives;
  /** For a system with `consensus`: the steps of its acceptance phase. Default: none. */
  readonly acceptanceSteps?: readonly string[];
  /** Set if the mocks inject no faults of their own. */
  readonly sparesMocks?: true;
  /** The features that the seed has drawn, for summaries. They do not affect the run. */
  readonly features?: Features;
}
