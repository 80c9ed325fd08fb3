import type { EventOrder } from '../plan/event-order.ts';
import type { FaultPlan } from '../plan/fault-plan.ts';
import type { Objectives } from '../service/objectives.ts';
import type { RunSpan, WorldProfile } from '../world/system.ts';
import type { SettingValues } from './settings.ts';

/**
 * Everything that a run of a system follows from beside its code, as plain JSON: a seed generates it, a trace keeps it,
 * and shrinking makes it smaller.
 *
 * ```ts
 * const input = lock.generate(42);
 * const calm = { ...input, plan: { ...input.plan, faults: [] } };
 * run(lock.build(calm));
 * ```
 */
export interface SystemInput {
  /** Decides the delays, losses and timeouts that the world draws. */
  readonly seed: number | string;
  readonly profile: WorldProfile;
  readonly plan: FaultPlan;
  readonly span: RunSpan;
  /** All events of the run, as a search has found them. Absent: the seed decides their order. */
  readonly order?: EventOrder;
  /** What the system's own keys of scenario files come to. Absent: it has none. */
  readonly settings?: SettingValues;
  /** What clients are promised. Absent: nothing. */
  readonly objectives?: Objectives;
}
