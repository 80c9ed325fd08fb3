import type { Fault } from '../primitives/plan/fault-plan.ts';

/**
 * The name of a fault in reports and options: its kind, or `suspend` for a pause that also stops the clock.
 *
 * ```ts
 * const faults: FaultName[] = ['crash', 'partition', 'suspend'];
 * ```
 */
export type FaultName = Fault['kind'] | 'suspend';
