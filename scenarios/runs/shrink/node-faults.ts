import { nodesOfFault } from '../../../sim/index.ts';
import type { Fault } from '../../../sim/index.ts';
import { canBeAdded } from '../../../sim/debugging/shrink/added-fault.ts';
import type { Scenario } from '../../input/file/scenario.ts';
import { faultsOf } from './candidate.ts';

/**
 * Returns the faults of a scenario that can be aimed at any single node, for any time. One that degrades a link is widened
 * to all links of a node, so that it still hits the messages that matter in a run with other roles.
 */
export function nodeFaultsOf(scenario: Scenario): readonly Fault[] {
  return faultsOf(scenario)
    .filter(canBeAdded)
    .map(({ fault }) => widened(fault))
    .filter((fault) => 'for' in fault && nodesOfFault(fault).length === 1);
}

function widened(fault: Fault): Fault {
  return 'target' in fault && typeof fault.target !== 'string'
    ? { ...fault, target: fault.target.to }
    : fault;
}
