import { BEST_PART } from '../../experiments/probes/probe-run.ts';
import type { Probe } from '../../experiments/probes/probe.ts';

/*
 * A cost is the number of experiments that some work is expected to need. The true number also has repetitions, which
 * depend on the timing. A budget counts costs, so that it allows the same work on a busy machine as on an idle one.
 */

/** The experiments without any disturbance that a race needs for each request, and that an interruption needs. */
const BASELINE = { race: 2, interruption: 6 } as const;

/** The cost of a probe whose requests make this many calls each. It tries about one pause or fault for each call. */
export function probeCost(
  { kind, subjects, part }: Pick<Probe, 'kind' | 'subjects' | 'part'>,
  calls: number,
): number {
  const requests = subjects[1] === undefined ? 1 : 2;
  const baseline = kind === 'race' ? requests * BASELINE.race : BASELINE.interruption;
  if (part === 'sequential') return baseline;
  return (
    baseline +
    (part === 'rest' ? Math.max(BEST_PART, requests * calls - BEST_PART) : bestPartOf(requests * calls))
  );
}

/** The cost of replaying a request once. */
export const SURVEY_COST = 1;

const bestPartOf = (triggers: number): number => (triggers > 2 * BEST_PART ? BEST_PART : triggers);
