import type { RunReport } from '../run/run-report.ts';
import { checklistOf } from './checklist.ts';
import type { Checklist } from './checklist.ts';
import type { Injected } from './injected.ts';

/** The checklist of a single run. */
export function runChecklist({ properties, result }: Pick<RunReport, 'properties' | 'result'>): Checklist {
  const violations = result.violation === null ? [] : [result.violation];
  return checklistOf({
    infos: properties,
    results: result.properties,
    measures: result.measures,
    violations,
  });
}

/** What was injected into a single run. */
export function runInjected({ latency, result }: Pick<RunReport, 'latency' | 'result'>): Injected {
  return { ...(latency !== undefined && { latency }), faults: result.counts.faults };
}
