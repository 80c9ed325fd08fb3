import { failure, mergeClaims } from '../../../sim/checks/property/claim.ts';
import type { Claim } from '../../../sim/checks/property/claim.ts';
import { claimOfObligation } from '../../../sim/checks/property/obligations.ts';
import type { ObligationResult } from '../../../sim/checks/property/obligations.ts';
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

/** Whether some run had met an obligation. `isFailure` is set if a run had shown its subject to be wrong. */
type ObligationOfVersion2 = ObligationResult & { readonly isFailure?: true };

/** A record or a shard of version 2, which release 0.5.0 wrote. Its claims are obligations, and warnings in `attention`. */
export interface ProgressOfVersion2 extends Omit<CampaignProgressFile, 'state'> {
  readonly state: Omit<CampaignState, 'claims'> & {
    readonly evidence: { readonly obligations?: readonly ObligationOfVersion2[] };
  };
}

/** Converts a progress file of version 2 to the current version. */
export function migrateVersion2({ state, ...rest }: ProgressOfVersion2): CampaignProgressFile {
  const { obligations = [], ...evidence } = state.evidence;
  const { remarks = [], ...attention } = state.attention;
  // These warnings repeated what the properties and the obligations say.
  const warnings = remarks.filter(({ kind }) => kind !== 'undecided' && kind !== 'skipped-steps');
  const claims = mergeClaims([...warnings, ...obligations.flatMap(claimOf)]);
  return { ...rest, state: { ...state, evidence, attention, claims } };
}

function claimOf(obligation: ObligationOfVersion2): Claim | readonly [] {
  const { id, reason, remedy, isMet, isWarning, isFailure } = obligation;
  if (!isMet && isFailure) return failure(id, reason, remedy);
  // An unmet warning is among the remarks, with its seed.
  return !isMet && isWarning ? [] : claimOfObligation(obligation);
}

/** A record or a shard of version 1, which releases up to 0.4.0 wrote. Each release added fields to it. */
export interface ProgressOfVersion1 extends Omit<CampaignProgressFile, 'state'> {
  readonly state: Partial<Omit<ProgressOfVersion2['state'], 'measures'>> &
    Pick<CampaignState, 'hash' | 'properties' | 'shares' | 'failures'> & {
      readonly measures: readonly (readonly [string, PooledOfVersion1])[];
    };
}

/** Converts a progress file of version 1 to version 2. */
export function migrateVersion1({ options, state, ...rest }: ProgressOfVersion1): ProgressOfVersion2 {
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
