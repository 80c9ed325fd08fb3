import type { ImpureCall } from '../../sim/index.ts';
import type { InvariantGuard } from '../../sim/checks/property/world-view.ts';
import { formatLocation } from '../host/stack-locations.ts';
import type { StackOf } from '../host/stack-locations.ts';
import { withImpureCalls } from './impure-calls.ts';

/** Returns the guard of processes for invariants. It leaves the clock as it is, so that it changes no result. */
export function invariantGuard(stackOf: StackOf): InvariantGuard {
  const describe = ({ name, at }: ImpureCall): string => {
    const [place] = stackOf(at);
    return place === undefined ? name : `${name} at ${formatLocation(place.position)}`;
  };
  return (evaluate, onCall) => withImpureCalls(evaluate, (call) => onCall(describe(call)), 0);
}
