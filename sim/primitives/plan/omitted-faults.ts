import type { Micros } from '../clock/micros.ts';
import type { Fault, FaultPlan } from './fault-plan.ts';

/** The faults of a plan that may have hidden a bug, and that a second run leaves out. */
export type OmittedFaults = LaterRestarts | { readonly kind: 'all' };

/** The crashes and kills of a plan that take effect at some moment of its run or later. */
export interface LaterRestarts {
  readonly kind: 'restarts';
  readonly from: Micros;
  /** The planned times of the earlier ones that were still waiting for their trigger then. */
  readonly armedAt: readonly Micros[];
}

/** Whether a fault is a step of the system's operation, and no failure: a start, or a change of version. */
export function isOperation(fault: Fault): boolean {
  return fault.kind === 'start' || (fault.kind === 'restart' && fault.version !== undefined);
}

/** Returns an input whose run is the same up to these faults, and then continues without them. */
export function withoutFaults<I extends { readonly plan: FaultPlan }>(
  input: I,
  omitted: OmittedFaults | undefined,
): I {
  if (omitted === undefined) return input;
  const faults = input.plan.faults.filter(({ at, fault }) =>
    omitted.kind === 'all'
      ? isOperation(fault)
      : fault.kind !== 'crash' ||
        (at < omitted.from && (fault.when === undefined || !omitted.armedAt.includes(at))),
  );
  return { ...input, plan: { ...input.plan, faults } };
}
