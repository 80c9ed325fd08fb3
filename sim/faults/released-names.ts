import type { Fault } from '../primitives/plan/fault-plan.ts';
import { faultKey } from './descriptor/fault-key.ts';

/* Subsets of `FaultKey` that appear in the signatures of the public API. All other code uses `FaultKey`. */

/**
 * The name of a fault in reports and options: its kind, or `suspend` for a pause that also stops the clock.
 *
 * ```ts
 * const faults: FaultName[] = ['crash', 'partition', 'suspend'];
 * ```
 */
export type FaultName = Fault['kind'] | 'suspend';

/** A {@link FaultName}, or a restart with another version. */
export type FaultWord = FaultName | 'upgrade' | 'downgrade';

/** The {@link FaultName} of a fault. */
export function faultName(fault: Fault): FaultName {
  return faultKey(fault) === 'suspend' ? 'suspend' : fault.kind;
}

/** The {@link FaultWord} of a fault. */
export function faultWord(fault: Fault): FaultWord {
  const key = faultKey(fault);
  return key === 'upgrade' || key === 'downgrade' ? key : faultName(fault);
}
