import { createHash } from 'node:crypto';
import { formatPrecondition } from '../verdict/precondition.ts';
import { isShare, shareOf } from '../../sim/index.ts';
import type { Claim, Measure, PropertyInfo } from '../../sim/index.ts';
import { checklistOf } from '../checklist/checklist.ts';
import type { Checklist } from '../checklist/checklist.ts';
import type { FailureFiles } from '../run/run-report.ts';
import type { Seed } from '../seed.ts';
import { onlyAccepted, withAcceptedClaims } from './accepted-tally.ts';
import { NO_FIGURES, addFigures, figuresOf } from './campaign-figures.ts';
import type { CountedRun, Figures } from './campaign-figures.ts';
import type { Coverage } from './campaign-coverage.ts';
import { coverageOf, statesSeenIn } from './campaign-coverage.ts';
import type { CampaignEnd, CampaignProgress, CampaignSummary } from './campaign-summary.ts';
import type { CampaignFailure, FailureListState } from './failure-list.ts';
import { EvidenceTally } from './evidence.ts';
import type { Evidence } from './evidence.ts';
import { FailureList } from './failure-list.ts';
import { nothingTested } from './nothing-tested.ts';
import type { PooledState } from './pooled-measure.ts';
import { PooledMeasure } from './pooled-measure.ts';
import { substituteOf } from '../text/scenario-title.ts';
import {
  campaignResult,
  campaignVerdict,
  observedViolations,
  withOpenClaims,
} from '../verdict/campaign-verdict.ts';
import { PropertyTallies } from './property-tallies.ts';

/** The data of one run that is added to a campaign's tally. */
export interface TalliedRun extends CountedRun {
  /** Every single observation of each measure, so that percentiles are those of all runs together. */
  readonly observations: ReadonlyMap<string, readonly number[]>;
  readonly faults: number;
  readonly files: FailureFiles;
}

/** The settings of a campaign, which are known before its first run. */
export interface CampaignSettings {
  readonly scenario: string;
  /** The name of the scenario that ran in place of the requested one, if any. */
  readonly substitute?: string;
  readonly from: number;
  /** The last seed, or null if only a time limit bounds the campaign. */
  readonly to: number | null;
  readonly properties: readonly PropertyInfo[];
  /** Ids of the properties that a campaign must have exercised. */
  readonly required: readonly string[];
  /**
   * Whether this is one shard of a campaign, which need not reach every coverage goal by itself. Default:
   * false.
   */
  readonly isPart?: boolean;
  /**
   * Whether the campaign stops as soon as all coverage goals are reached (see {@link coverageOf}). Default:
   * false.
   */
  readonly untilReached?: boolean;
  /** Whether the campaign stops at the first failed run. Default: false. */
  readonly untilFailure?: boolean;
}

/** The serialisable state of a campaign's tally. Its size does not grow with the number of runs. */
export interface CampaignState extends Figures {
  readonly hash: string;
  readonly properties: PropertyTallies['state'];
  readonly measures: readonly (readonly [string, PooledState])[];
  readonly shares: readonly (readonly [string, { readonly right: number; readonly n: number }])[];
  readonly failures: FailureListState;
  readonly evidence: Evidence;
}

/**
 * Accumulates the results of a campaign's runs in seed order, and can summarise them at any time.
 *
 * Runs arrive singly (`add`), or as the state of a shard or of a queue's range (`append`). `--resume`
 * restores a checkpoint (`state`, then `from`). All three ways must give the same summary, which they do for
 * each entry of the table in `campaign-figures.ts`.
 */
export class CampaignTally {
  readonly failed = new FailureList();
  private readonly frame: CampaignSettings;
  /**
   * A running hash over the hashes of the runs so far, in seed order. Its current value is all that a resumed
   * campaign needs to continue it. It is '' before the first run.
   */
  private hash = '';
  private readonly byProperty: PropertyTallies;
  private readonly observations = new Map<string, PooledMeasure>();
  private readonly shares = new Map<string, { readonly right: number; readonly n: number }>();
  private readonly evidence = new EvidenceTally();
  private figures = NO_FIGURES;

  constructor(frame: CampaignSettings) {
    this.frame = frame;
    this.byProperty = new PropertyTallies(frame.properties.map(({ id }) => id));
  }

  /** Restores a tally from the saved state of the same campaign. */
  static from(frame: CampaignSettings, state: CampaignState): CampaignTally {
    const tally = new CampaignTally(frame);
    tally.append(state, [], (failure) => failure);
    tally.hash = state.hash;
    return tally;
  }

  /**
   * Merges the state of another tally, which covers the next runs, as if each run had been added here.
   * `hashes` are the hashes of those runs, in order. `adopt` converts each of their failures before it is
   * stored.
   */
  append(
    state: CampaignState,
    hashes: readonly string[],
    adopt: (failure: CampaignFailure) => CampaignFailure,
  ): void {
    for (const hash of hashes) this.link(hash);
    this.figures = addFigures(this.figures, state);
    this.byProperty.append(state.properties);
    for (const [name, pooled] of state.measures) this.pooledMeasureOf(name).append(pooled);
    for (const [name, { right, n }] of state.shares) this.addShare(name, right, n);
    this.failed.append(state.failures, adopt);
    this.evidence.append(state.evidence);
  }

  /** Returns the state from which {@link CampaignTally.from} restores the tally. */
  state(): CampaignState {
    return {
      ...this.figures,
      hash: this.hash,
      properties: this.byProperty.state,
      measures: [...this.observations].map(([name, pooled]) => [name, pooled.state()]),
      shares: [...this.shares],
      failures: this.failed.state(),
      evidence: this.evidence.evidence,
    };
  }

  /** Runs counted so far. */
  get runs(): number {
    return this.figures.done;
  }

  /** The number of runs so far that violated a property. */
  get failures(): number {
    return this.failed.count;
  }

  /** The coverage that the runs so far have reached. */
  get coverage(): Coverage {
    return coverageOf(this.byProperty.results(this.frame));
  }

  /** The figures for the progress line of a running campaign. */
  get progress(): CampaignProgress {
    return {
      virtualMs: this.figures.virtualMicros / 1000,
      failures: this.failed.count,
      failuresBy: this.failed.counts(),
      statesSeen: statesSeenIn(this.byProperty.results(this.frame)),
    };
  }

  /** Counts the next run. */
  add(run: TalliedRun): void {
    const { seed, result, observations, faults, skipped, files } = run;
    this.figures = addFigures(this.figures, figuresOf(run));
    this.evidence.add(run);
    this.link(result.hash);
    this.byProperty.add(result.properties, seed);
    for (const [name, values] of observations) this.pooledMeasureOf(name).add(values, seed);
    for (const [name, measure] of Object.entries(result.measures)) {
      if (isShare(measure)) this.addShare(name, measure.right, measure.n);
    }
    const { violation } = result;
    if (violation === null) return;
    const { chain, ...paths } = files;
    const failure = { seed, violation, events: result.events, faults, skipped, files: paths };
    this.failed.add(chain === undefined ? failure : { ...failure, chain });
  }

  /** Records claims that belong to no run. */
  addClaims(claims: readonly Claim[]): void {
    this.figures = addFigures(this.figures, { ...NO_FIGURES, claims });
  }

  /** Summarises the runs so far. `realMs` is the wall-clock time since the campaign started. */
  summary(realMs: number, end: CampaignEnd = 'ended'): CampaignSummary {
    const { evidence } = this.evidence;
    const { done, events, virtualMicros, attention, injected, totals, accepted } = this.figures;
    const { skippedItems, skippedRuns, routineRuns, claims } = this.figures;
    const { scenario, from, to } = this.frame;
    const extent = {
      claims,
      accepted,
      seeds: { from, to: to ?? Math.max(from, from + done - 1), done },
      kinds: this.failed.kinds(),
      ...(this.frame.isPart === true && ({ isShard: true } as const)),
    };
    const properties = withOpenClaims(this.byProperty.results(this.frame), extent);
    const isPass = end === 'ended' && this.failed.count === 0;
    const vacuous = isPass ? [...nothingTested(evidence), ...onlyAccepted(accepted, properties)] : [];
    const seconds = Math.max(realMs, 0.001) / 1000;
    const measures = this.measures();
    const seedsOfMax = this.seedsOfMax();
    const failures = this.failed.all();
    const violations = [...failures.map(({ violation }) => violation), ...observedViolations(extent)];
    const checklist = checklistOf({
      infos: this.frame.properties,
      results: properties,
      measures,
      seedsOfMax,
      violations,
    });
    const preconditions = new Map(this.frame.properties.map((info) => [info.id, formatPrecondition(info)]));
    const judged = { ...extent, end, vacuous, evidence, properties, preconditions };
    const remarks = claims.flatMap(({ isMet, ...claim }) => (isMet === true || claim.severity ? [] : claim));
    return {
      scenario,
      ...substituteOf(this.frame),
      ...judged,
      attention: { ...attention, ...(remarks.length > 0 && { remarks }) },
      accepted: withAcceptedClaims(accepted, campaignVerdict(judged)),
      ranged: to !== null,
      verdict: campaignResult(judged),
      hash: (this.hash === '' ? createHash('sha256').digest('hex') : this.hash).slice(0, 16),
      events,
      virtualMs: virtualMicros / 1000,
      realMs,
      eventsPerSecond: events / seconds,
      virtualPerReal: virtualMicros / 1_000_000 / seconds,
      checklist,
      injected,
      totals,
      sentences: new Map(this.frame.properties.map(({ id, sentence }) => [id, sentence])),
      failures,
      failed: this.failed.count,
      measures,
      seedsOfMax,
      histograms: this.histograms(checklist),
      skipped: { items: skippedItems, runs: skippedRuns },
      isRoutine: routineRuns === done,
      coverage: coverageOf(properties),
      untilReached: this.frame.untilReached === true,
      ...(this.frame.untilFailure === true ? { untilFailure: true } : {}),
    };
  }

  private measures(): Record<string, Measure> {
    const names = [...this.observations.keys(), ...this.shares.keys()].sort();
    return Object.fromEntries(
      names.flatMap((name) => {
        const counted = this.shares.get(name);
        const measure =
          counted === undefined
            ? (this.observations.get(name)?.summary() ?? null)
            : shareOf(counted.right, counted.n);
        return measure === null ? [] : [[name, measure] as const];
      }),
    );
  }

  private seedsOfMax(): Record<string, Seed> {
    return Object.fromEntries(
      [...this.observations.keys()].sort().flatMap((name) => {
        const seed = this.observations.get(name)?.seedOfMax;
        return seed === undefined ? [] : [[name, seed] as const];
      }),
    );
  }

  private histograms({ rows }: Checklist): CampaignSummary['histograms'] {
    return new Map(
      rows.flatMap(({ measure = '', limit }) => {
        const pooled = this.observations.get(measure);
        const { headline } = this.frame.properties.find((info) => info.headline?.measure === measure) ?? {};
        const withExempt = this.observations.get(headline?.measureIfExempt ?? '');
        return pooled === undefined || limit === undefined
          ? []
          : [[measure, pooled.histogram(limit, withExempt)] as const];
      }),
    );
  }

  private link(runHash: string): void {
    this.hash = createHash('sha256').update(this.hash).update(runHash).digest('hex');
  }

  private pooledMeasureOf(name: string): PooledMeasure {
    return this.observations.getOrInsertComputed(name, () => new PooledMeasure());
  }

  private addShare(name: string, right: number, n: number): void {
    const before = this.shares.get(name) ?? { right: 0, n: 0 };
    this.shares.set(name, { right: before.right + right, n: before.n + n });
  }
}
