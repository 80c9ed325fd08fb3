import { mapNodes, nodesOfFault } from '../../faults/map-nodes.ts';
import type { TimedFault } from '../../primitives/plan/fault-plan.ts';
import type { SystemInput } from '../../runs/input/system-input.ts';

/** Whether a reference is one of these nodes, or a symbol that the run resolves. */
function isAmong(names: readonly string[], reference: string): boolean {
  return names.includes(reference) || reference.startsWith('@');
}

/** Returns the input without the faults and requests of nodes that are not in `names`. */
export function restrictToNodes(input: SystemInput, names: readonly string[]): SystemInput {
  const node = (name: string): string | null => (isAmong(names, name) ? name : null);
  const faults = input.plan.faults.flatMap((timed) => {
    const fault = mapNodes(timed.fault, { node });
    return fault === null ? [] : [{ ...timed, fault }];
  });
  const requests = input.plan.requests.filter((request) => node(request.node) !== null);
  return { ...input, plan: { ...input.plan, faults, requests } };
}

/** Returns the faults that name no other nodes than these, unchanged. */
export function faultsAmong(faults: readonly TimedFault[], names: readonly string[]): TimedFault[] {
  return faults.filter(({ fault }) => nodesOfFault(fault).every((node) => isAmong(names, node)));
}
