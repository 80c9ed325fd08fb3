import { claimsOf } from '../verdict/verdict.ts';
import { isLowerLimit, isObjective, limitsOf, meets, statisticOf } from '../../sim/index.ts';
import type { Claim, MeasureLimit, PropertyInfo, Violation } from '../../sim/index.ts';
import { LIMITED_STATISTICS } from '../../sim/checks/service/measure-objectives.ts';
import { acceptedProperty } from '../../sim/checks/property/accepted-failure.ts';
import { acceptedField } from '../campaign/accepted-tally.ts';
import type { AcceptedSummary } from '../campaign/accepted-tally.ts';
import { CampaignTally } from '../campaign/campaign-tally.ts';
import type { CampaignSettings, TalliedRun } from '../campaign/campaign-tally.ts';
import type { ComparedMeasure, ComparisonCell, ComparisonRow } from './comparison.ts';
import type { Seed } from '../seed.ts';
import { campaignVerdict } from '../verdict/campaign-verdict.ts';
import { formatClaims } from '../verdict/verdict-texts.ts';

/** The name under which a run's longest outage is compared, as if it were a measure. */
export const OUTAGE = 'longestOutageMs';

/** The worst value of a statistic, and the first run that has it. */
interface Worst {
  readonly value: number;
  readonly seed: Seed;
}

/** Accumulates the runs of one combination of values. */
export class RowTally {
  readonly properties: readonly PropertyInfo[];
  /** The ids of the objectives' properties. */
  readonly objectives: ReadonlySet<string>;
  /** The limits of the objectives on measures. */
  readonly limits: readonly MeasureLimit[];
  readonly known: Pick<ComparisonRow, 'values' | 'adjusted' | 'advice' | 'rerun'>;
  private readonly campaign: CampaignTally;
  /** By measure: the worst value of each statistic in any run. */
  private readonly worst = new Map<string, Map<ComparedMeasure['statistic'], Worst>>();
  private failure: ComparisonRow['failure'];
  private missed = 0;
  private violated = 0;

  constructor(known: RowTally['known'], frame: CampaignSettings) {
    this.known = known;
    this.properties = frame.properties;
    this.objectives = new Set(frame.properties.filter(isObjective).map(({ id }) => id));
    this.limits = frame.properties.flatMap(limitsOf);
    this.campaign = new CampaignTally(frame);
  }

  /** The names of the measures that some run has recorded. */
  get measured(): readonly string[] {
    return [...this.worst.keys()];
  }

  /** Whether a run with this violation would become the row's {@link ComparisonRow.failure}. */
  wouldShow({ property }: Violation): boolean {
    return this.violated === 0 && (this.missed === 0 || !this.objectives.has(property));
  }

  /** Counts the next run. */
  add(run: TalliedRun): void {
    const { seed, result, files, counts } = run;
    this.campaign.add(run);
    for (const [measure, summary] of Object.entries(result.measures))
      for (const statistic of LIMITED_STATISTICS)
        this.record({ measure, statistic }, statisticOf(summary, statistic), seed);
    if (counts?.outage !== undefined)
      this.record({ measure: OUTAGE, statistic: 'max' }, counts.outage.length / 1000, seed);
    const { violation } = result;
    if (violation === null) return;
    if (this.wouldShow(violation)) this.failure = { seed, violation, files };
    if (this.objectives.has(violation.property)) this.missed += 1;
    else this.violated += 1;
  }

  /** Returns the worst value of a statistic in any run, or null if no run has it. */
  worstOf({ measure, statistic }: ComparedMeasure): number | null {
    return this.worst.get(measure)?.get(statistic)?.value ?? null;
  }

  /** Returns the results of the runs so far. */
  row(columns: readonly ComparedMeasure[]): ComparisonRow {
    const summary = this.campaign.summary(0);
    const { measures, hash, seeds, attention, isRoutine } = summary;
    const { missed, violated, failure, objectives } = this;
    // A scenario requires what it exercises as written, and other values may never get there. With objectives, the
    // question is only whether those were tested.
    const properties = summary.properties.map((each) =>
      objectives.size === 0 ? each : { ...each, required: objectives.has(each.id) },
    );
    const claims = [...summary.claims, ...this.acceptedMisses(summary.accepted)];
    const verdict = campaignVerdict({ ...summary, properties, claims });
    const { outcome } = verdict;
    const measured = summary.properties.filter(({ id }) => objectives.has(id)).map(({ runs }) => runs);
    return {
      ...this.known,
      verdict:
        outcome === 'interrupted'
          ? 'vacuous'
          : violated + verdict.observed.length === 0 && missed > 0
            ? 'missed'
            : outcome,
      runs: seeds.done,
      measuredRuns: Math.min(seeds.done, ...measured),
      missed,
      violated,
      ...(failure && { failure }),
      undecided: [...formatClaims(verdict.observed), ...formatClaims(verdict.undecided)],
      untested: campaignVerdict(summary).untested.map(({ text }) => text),
      cells: columns.map((column) => this.cellOf(column)),
      attention,
      isRoutine,
      ...acceptedField(summary.accepted),
      measures,
      hash,
    };
  }

  /** An accepted miss of an objective fails no run, but its values must not be recommended as meeting that objective. */
  private acceptedMisses(accepted: AcceptedSummary | null): readonly Claim[] {
    return (accepted?.failures ?? [])
      .filter((kind) => kind.runs > 0 && this.objectives.has(acceptedProperty(kind)))
      .flatMap((kind) =>
        claimsOf('gap', [`${acceptedProperty(kind)}, which was missed as an accepted failure`]),
      );
  }

  private cellOf(column: ComparedMeasure): ComparisonCell {
    const worst = this.worst.get(column.measure)?.get(column.statistic);
    const stated = this.limits.find(
      ({ measure, statistic }) => measure === column.measure && statistic === column.statistic,
    );
    if (stated === undefined) return { value: null, ...worst, isMissed: false };
    return {
      value: null,
      ...worst,
      limit: stated.limit,
      isMissed: worst !== undefined && !meets(stated, worst.value),
    };
  }

  private record(column: ComparedMeasure, value: number | undefined, seed: Seed): void {
    if (value === undefined) return;
    const { measure, statistic } = column;
    const before = this.worstOf(column);
    if (before !== null && (isLowerLimit(statistic) ? value >= before : value <= before)) return;
    const statistics = this.worst.get(measure) ?? new Map<ComparedMeasure['statistic'], Worst>();
    this.worst.set(measure, statistics.set(statistic, { value, seed }));
  }
}
