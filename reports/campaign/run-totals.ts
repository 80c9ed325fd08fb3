import type { Activity, ExpectedService, ServedCount } from '../../sim/index.ts';
import { mergeBy, mergeOptional } from '../../sim/primitives/values/group-by.ts';
import { addServed } from '../../sim/runs/results/served-counts.ts';
import type { Seed } from '../seed.ts';
import type { RunEvidence } from './evidence.ts';

/** A feature that a seed can draw, and the number of runs that had it. */
export interface FeatureRuns {
  readonly name: string;
  readonly runs: number;
}

/** What happened in a run, or in all runs of a campaign, apart from faults. Both summaries show it in the same way. */
export interface RunTotals {
  readonly features: readonly FeatureRuns[];
  readonly activity: readonly Activity[];
  readonly expectedService?: ExpectedService;
}

/** The totals of no run. */
export const NO_TOTALS: RunTotals = { features: [], activity: [] };

/** Returns the totals of a single run. */
export function totalsOf({ features, counts = {} }: Pick<RunEvidence, 'features' | 'counts'>): RunTotals {
  const { drawn = [], all = [] } = features ?? {};
  const { activity = [], expectedService } = counts;
  return {
    features: [...new Set([...all, ...drawn])].map((name) => ({ name, runs: drawn.includes(name) ? 1 : 0 })),
    activity,
    ...(expectedService && { expectedService }),
  };
}

/** Returns the totals of a run as a part of a campaign, in which each cause of failed requests names its seed. */
export function withSeed(totals: RunTotals, firstSeed: Seed): RunTotals {
  const { expectedService: service } = totals;
  if (service === undefined) return totals;
  const seeded = ({ failures, causes, ...counts }: ServedCount): ServedCount => ({
    ...counts,
    ...(failures && { failures: failures.map((each) => ({ ...each, firstSeed })) }),
    ...(causes && { causes: causes.map((each) => ({ ...each, firstSeed })) }),
  });
  const [expected, withoutMajority] = [seeded(service.expected), seeded(service.inOutages)];
  return { ...totals, expectedService: { ...service, expected, inOutages: withoutMajority } };
}

/** Adds the totals of later runs to those of earlier ones. */
export function addTotals(before: RunTotals, next: RunTotals): RunTotals {
  const expectedService = mergeOptional(before.expectedService, next.expectedService, (a, b) => ({
    ...a,
    expected: addServed(a.expected, b.expected),
    inOutages: addServed(a.inOutages, b.inOutages),
  }));
  const nameOf = ({ name }: { readonly name: string }): string => name;
  return {
    features: mergeBy([...before.features, ...next.features], nameOf, (a, b) => ({
      ...a,
      runs: a.runs + b.runs,
    })),
    activity: mergeBy([...before.activity, ...next.activity], nameOf, addActivity),
    ...(expectedService && { expectedService }),
  };
}

/** Returns the totals as fields of a JSON document, without what is empty or has not happened. */
export function totalsFields({ features, activity, expectedService }: RunTotals): Partial<RunTotals> {
  const happened = activity
    .filter(({ times }) => times > 0)
    .map(({ plural: _plural, remark: _remark, ...each }) => each);
  return {
    ...(features.length > 0 && { features }),
    ...(happened.length > 0 && { activity: happened }),
    ...(expectedService && { expectedService }),
  };
}

function addActivity(a: Activity, b: Activity): Activity {
  return {
    ...b,
    ...a,
    times: a.times + b.times,
    ...((a.failed ?? b.failed) !== undefined && { failed: (a.failed ?? 0) + (b.failed ?? 0) }),
    ...((a.maxMs ?? b.maxMs) !== undefined && { maxMs: Math.max(a.maxMs ?? 0, b.maxMs ?? 0) }),
  };
}
