import { NO_FIGURES } from '../../../reports/campaign/campaign-figures.ts';
import type { PooledState } from '../../../reports/campaign/pooled-measure.ts';
import type { RunTotals } from '../../../reports/campaign/run-totals.ts';
import type { CampaignState } from '../../../reports/index.ts';
import type { ServedCount } from '../../../sim/index.ts';
import type { CampaignProgressFile } from './campaign-progress.ts';

type PooledOfVersion1 = Omit<PooledState, 'sumParts'> & {
  readonly sum: number;
  readonly sumParts?: readonly number[];
};

/** A record or a shard of version 1, which releases up to 0.4.0 wrote. Each release added fields to it. */
export interface ProgressOfVersion1 extends Omit<CampaignProgressFile, 'state'> {
  readonly state: Partial<Omit<CampaignState, 'measures'>> &
    Pick<CampaignState, 'hash' | 'properties' | 'shares' | 'failures'> & {
      readonly measures: readonly (readonly [string, PooledOfVersion1])[];
    };
}

/** Converts a progress file of version 1 to the current version. */
export function migrateProgress({ options, state, ...rest }: ProgressOfVersion1): CampaignProgressFile {
  const { '--until-covered': untilReached, ...otherOptions } = options;
  return {
    ...rest,
    options: { ...otherOptions, ...(untilReached !== undefined && { '--until-reached': untilReached }) },
    state: {
      ...NO_FIGURES,
      injected: null,
      evidence: { attempts: [], programs: [] },
      ...state,
      measures: state.measures.map(([name, { sum, sumParts = [sum], ...pooled }]) => [
        name,
        { ...pooled, sumParts },
      ]),
      totals: migrateTotals(state.totals ?? NO_FIGURES.totals),
    },
  };
}

function migrateTotals(totals: RunTotals): RunTotals {
  const { expectedService: service } = totals;
  if (service === undefined) return totals;
  const [expected, inOutages] = [migrateServed(service.expected), migrateServed(service.inOutages)];
  return { ...totals, expectedService: { ...service, expected, inOutages } };
}

/** At first, failed requests had only their errors, and those that reached no server were excused. */
function migrateServed(count: ServedCount): ServedCount {
  const {
    failures = [],
    causes = failures.map(({ reason, ...each }) => ({ ...each, cause: `× ${reason}` })),
  } = count;
  const { neverArrived: times = 0, ...excluded }: Readonly<Record<string, number>> = count.excluded ?? {};
  if (times === 0) return causes.length === 0 ? count : { ...count, causes };
  return {
    ...count,
    excluded,
    failures: [...failures, { reason: 'NO_RESPONSE', times }],
    causes: [...causes, { cause: 'before reaching a server', times }],
  };
}
