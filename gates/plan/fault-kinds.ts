import type { FaultName } from '../../sim/index.ts';

/** A kind of fault, such as `crash` or `partition`. `suspend` is a pause that also stops the node's clock. */
export type FaultKind = FaultName;

// The fault kinds that `faultPlans` generates by default.
export { FAULT_KINDS } from '../../sim/index.ts';
