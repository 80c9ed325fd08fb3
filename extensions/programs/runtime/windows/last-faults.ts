import { SECOND, descriptorOf } from '../../../../sim/index.ts';
import type { Micros, SystemInput, TimedFault, TimedRequest } from '../../../../sim/index.ts';

/** Faults that end a run's fault phase, and the requests that they need. */
export interface LastFaults {
  readonly from: Micros;
  readonly faults: readonly TimedFault[];
  readonly requests?: readonly TimedRequest[];
}

/**
 * Returns the input with these faults in place of all that last until `from` or longer, apart from the steps of a
 * deployment. Otherwise a later restart would repair a program that they have left stuck, or return what has leaked.
 */
export function endingWith(input: SystemInput, { from, faults, requests = [] }: LastFaults): SystemInput {
  const { plan } = input;
  const earlier = plan.faults.filter(
    ({ at, fault }) =>
      descriptorOf(fault).scope === 'versions' || at + (('for' in fault ? fault.for : null) ?? SECOND) < from,
  );
  return {
    ...input,
    plan: {
      ...plan,
      faults: [...earlier, ...faults].sort((a, b) => a.at - b.at),
      requests: [...plan.requests, ...requests].sort((a, b) => a.at - b.at),
    },
  };
}
