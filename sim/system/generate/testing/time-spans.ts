import { MILLISECOND } from '../../../primitives/clock/micros.ts';
import { nodesOfFault } from '../../../faults/map-nodes.ts';
import type { TimedFault } from '../../../primitives/plan/fault-plan.ts';

/** Formats faults with their start and duration in milliseconds: `crash a 20+10`. */
export function timeSpansOf(faults: readonly TimedFault[]): string[] {
  return faults.map(
    ({ at, fault }) =>
      `${fault.kind} ${nodesOfFault(fault).join('')} ${at / MILLISECOND}${'for' in fault ? `+${(fault.for ?? 0) / MILLISECOND}` : ''}`,
  );
}
