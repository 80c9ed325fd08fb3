import type { Micros } from '../clock/micros.ts';
import type { FaultPlan } from './fault-plan.ts';

/** The crashes and kills of a plan that take effect at some moment of its run or later. */
export interface LaterRestarts {
  readonly from: Micros;
  /** The planned times of the earlier ones that were still waiting for their trigger then. */
  readonly armedAt: readonly Micros[];
}

/** Returns an input whose run is the same up to these restarts, and then continues without them. */
export function withoutRestarts<I extends { readonly plan: FaultPlan }>(
  input: I,
  restarts: LaterRestarts | undefined,
): I {
  if (restarts === undefined) return input;
  const { from, armedAt } = restarts;
  const faults = input.plan.faults.filter(
    ({ at, fault }) =>
      fault.kind !== 'crash' || (at < from && (fault.when === undefined || !armedAt.includes(at))),
  );
  return { ...input, plan: { ...input.plan, faults } };
}
