import type { RunResult } from '../../sim/index.ts';
import type { RunReport } from '../run/run-report.ts';
import { acceptedOf } from '../campaign/accepted-tally.ts';
import { observedViolations, openClaims } from '../verdict/campaign-verdict.ts';
import { checklistOf } from './checklist.ts';
import type { Checklist } from './checklist.ts';
import type { Injected } from './injected.ts';

/** A run's report, reduced to the given fields of the report and of its result. */
type Part<Field extends keyof RunReport, Result extends keyof RunResult> = Pick<RunReport, Field> & {
  readonly result: Pick<RunResult, Result>;
};

/** The checklist of a single run. */
export function runChecklist({
  properties,
  result,
  claims = [],
}: Part<'properties' | 'claims', 'violation' | 'properties' | 'measures' | 'accepted'>): Checklist {
  const violations = result.violation === null ? [] : [result.violation];
  // A seed can generate nodes that some of the selected properties do not apply to.
  const checked = new Set(result.properties.map(({ id }) => id));
  const inapplicable = properties
    .filter(({ id }) => !checked.has(id))
    .map(({ id, kind }) => ({ id, kind, status: 'not-exercised', exercised: 0 }) as const);
  const extent = { claims, seeds: { done: 1 }, kinds: violations, accepted: acceptedOf(result) };
  const open = openClaims(extent);
  const observed = observedViolations(extent).filter(
    ({ property }) => property !== result.violation?.property,
  );
  const results = result.properties.map((each) => {
    if (observed.some(({ property }) => property === each.id))
      return { ...each, status: 'violated' as const };
    const unmet = open.find(({ property, severity }) => property === each.id && severity !== 'failure');
    return unmet === undefined ? each : { ...each, undecided: unmet.text };
  });
  return checklistOf({
    infos: properties,
    results: [...results, ...inapplicable],
    measures: result.measures,
    violations: [...violations, ...observed],
  });
}

/** Returns the faults and network conditions that were injected into a single run. */
export function runInjected({
  latency,
  duration = Infinity,
  counts,
  result,
}: Part<'latency' | 'duration' | 'counts', 'counts' | 'violation' | 'virtualMicros'>): Injected {
  const recovery = result.violation === null ? result.virtualMicros - duration : 0;
  return {
    ...(latency !== undefined && { latency }),
    ...(recovery > 0 && { duration: [duration, duration], recovery: [recovery, recovery] }),
    faults: Object.fromEntries(
      Object.entries({ ...result.counts.faults, ...counts?.effectiveFaults }).filter(
        ([, times]) => times > 0,
      ),
    ),
  };
}
