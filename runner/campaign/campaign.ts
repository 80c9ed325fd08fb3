import { resolve } from 'node:path';
import {
  adjustedNotes,
  CampaignTally,
  MAX_SEED,
  PointTally,
  STALE_CAMPAIGN_NOTE,
  isStale,
  campaignSummary,
  formatCount,
  plainPaint,
  substituteOf,
} from '../../reports/index.ts';
import type { CampaignSettings, CampaignSummary, Rerun } from '../../reports/index.ts';
import { gap } from '../../sim/checks/property/claim.ts';
import { InputCollector } from '../backend/external-inputs.ts';
import { changesOf } from '../backend/run-request.ts';
import type { CampaignRequest } from '../backend/run-request.ts';
import type { SimulationBackend } from '../backend/simulation-backend.ts';
import { pointsToMeasure, writeCoverage } from '../coverage/coverage-result.ts';
import type { CoverageResult } from '../coverage/coverage-result.ts';
import { inputsOfRun } from '../files/inputs.ts';
import { expectWritable } from '../files/output-file.ts';
import { addStepSummary } from '../files/step-summary.ts';
import { CommandError } from '../host/command-error.ts';
import type { Host } from '../host/host.ts';
import { interruptible } from '../host/interrupt.ts';
import type { Interrupt } from '../host/interrupt.ts';
import { rerunOptions } from '../run/rerun-options.ts';
import { isToBeShrunk } from '../shrink/shrink-failure.ts';
import { ShortestFailures } from '../shrink/shrink-kinds.ts';
import { withFailureFiles } from './queue/local-failure-files.ts';
import { writeCampaignPage } from './campaign-page-file.ts';
import { CampaignRecord } from './record/campaign-record.ts';
import type { CampaignProgressFile } from './record/campaign-progress.ts';
import type { RunningCampaign, RunSource } from './run-source.ts';
import { sampleOf } from './sample-run.ts';
import type { SampleRun } from './sample-run.ts';
import { identityOf, writeShard } from './shards/shard-file.ts';
import { runsByThreads } from './workers/runs-by-threads.ts';
import { singleThreadPool } from './workers/single-thread-pool.ts';
import type { CampaignSetup, WorkerPool } from './workers/worker-pool.ts';

const OUT_OF_TIME = gap(
  'the remaining seeds',
  'because the time limit has left no time for them',
  'Raise --for, or leave out the last seed, as in --seeds 1.., to run as many as fit.',
);

/** The summary of a campaign, and the options that repeat one of its runs. */
export interface CampaignOutcome {
  readonly summary: CampaignSummary;
  readonly rerun: Rerun;
  /** Absent unless it was requested, and for a shard, whose coverage `merge` reports. */
  readonly coverage?: CoverageResult;
}

/** The result of a campaign. */
export interface CampaignResult extends CampaignOutcome {
  /** Whether Ctrl-C ended the campaign before its last run. */
  readonly isCutShort: boolean;
  /** The path of the record from which a campaign that was cut short resumes; null if there is none. */
  readonly record: string | null;
  /** The path of the shard file; null unless the campaign is a complete shard. */
  readonly shardFile: string | null;
}

/** Receives the results of a campaign early, so that an error or Ctrl-C does not lose them. */
export interface CampaignListener {
  /** Called when all runs are counted, before the failures are shrunk. */
  counted?(outcome: CampaignOutcome): void;
  /** Called before an error is thrown, with the results so far. */
  failed?(outcome: CampaignOutcome): void;
}

/**
 * Runs a campaign: one run for each seed of a range, or as many as the time limit allows. Ctrl-C ends it with
 * the results so far. The result does not depend on where the runs execute, or on how many run in parallel.
 */
export function runCampaign(
  request: CampaignRequest,
  host: Host,
  backend: Pick<SimulationBackend, 'open'>,
  listener: CampaignListener = {},
  sourceFor = (course: RunningCampaign): Promise<RunSource> => runsByThreads(course, backend),
): Promise<CampaignResult> {
  // Listen for Ctrl-C from the start, so that a campaign that is stopped early still has a result, even an
  // empty one.
  return interruptible(host, (interrupt) =>
    executeCampaign(request, host, backend, listener, sourceFor, interrupt),
  );
}

/**
 * Counts the runs, explains the failures, and then writes the HTML report and the shard file.
 *
 * The `RunSource` fills `tally`, `inputs` and `hashes`. It counts in seed order without gaps, so the next
 * seed is always `from + tally.runs`, on which resuming relies. `record` is the progress file for `--resume`.
 * It stays until the last file is written, so that a kill during the long shrinking loses no run.
 */
async function executeCampaign(
  request: CampaignRequest,
  host: Host,
  backend: Pick<SimulationBackend, 'open'>,
  listener: CampaignListener,
  sourceFor: (course: RunningCampaign) => Promise<RunSource>,
  interrupt: Interrupt,
): Promise<CampaignResult> {
  const scenario = backend.open(request.scenario, request);
  host.progress.notes([...(scenario.notes ?? []), ...adjustedNotes(scenario.adjusted)]);
  if (scenario.stored !== undefined && isStale(scenario.stored) && request.gate === undefined)
    host.progress.notes(STALE_CAMPAIGN_NOTE);
  expectWritable(resolve(host.directory, request.out));
  const { from, to, shard } = request;
  const frame: CampaignSettings = {
    scenario: scenario.name,
    ...substituteOf(scenario),
    from,
    to,
    properties: scenario.properties,
    // A single shard need not exercise every required property.
    required: shard === undefined ? scenario.required : [],
    isPart: shard !== undefined,
    untilReached: request.untilReached,
    untilFailure: request.untilFailure === true,
  };
  expectSomethingToCover(request, new CampaignTally(frame));
  const points = pointsToMeasure(request, scenario);
  const rerun = host.gate ?? rerunOptions(request);
  const setup: CampaignSetup = {
    scenario: request.scenario,
    changes: changesOf(request),
    digest: scenario.digest,
    ...(request.mutant !== null && { mutant: request.mutant }),
    ...(request.upgradeFrom !== undefined && { upgradeFrom: request.upgradeFrom }),
    ...(points && { coverage: true }),
    out: request.out,
    rerun,
  };
  const here: Pick<WorkerPool, 'runs'> = {
    runs: (range) => singleThreadPool(setup, host, { open: () => scenario }, interrupt).runs(range),
  };
  const record = new CampaignRecord(request, scenario, host);
  const before = await savedProgress(record, request, host, here);
  // The built-in system reads no inputs, so its code decides its runs.
  const isOwn = scenario.hasInputs === true;
  let sample = before?.sample;
  if (isOwn && shard !== undefined && shard.from !== from) sample ??= await sampleOfShard(shard.from, here);
  const tally = before === null ? new CampaignTally(frame) : CampaignTally.from(frame, before.state);
  tally.addClaims(request.doubts ?? []);
  if (request.resume || tally.runs > 0) host.progress.notes([formatResumption(record, tally, from)]);
  const inputs = new InputCollector(request.scenario, before?.inputs);
  /** The hashes of the runs so far. Only a shard needs them, for merging. */
  const hashes = shard === undefined ? undefined : [...(before?.hashes ?? [])];
  const pointTally = points && new PointTally(points);
  if (before?.pointCounts !== undefined) pointTally?.append(before.pointCounts);
  const extraFields = (): Pick<CampaignProgressFile, 'hashes' | 'inputs' | 'pointCounts' | 'sample'> => ({
    ...(sample && { sample }),
    ...(hashes === undefined ? {} : { hashes }),
    inputs: inputs.all,
    ...(pointTally && { pointCounts: pointTally.counts }),
  });
  const start = host.clock() - (before?.elapsedMs ?? 0);
  const elapsed = (): number => host.clock() - start;
  const isSatisfied = (): boolean =>
    (request.untilReached && tally.coverage.missing.length === 0) ||
    (request.untilFailure === true && tally.failures > 0);
  const progress = host.progress.work({
    total: to === null ? null : to - from + 1,
    forMs: request.forMs,
    what: 'runs',
    atMost: request.untilReached || request.untilFailure === true,
  });
  const source = await sourceFor({
    request,
    scenario,
    setup,
    tally,
    inputs,
    progress,
    host,
    interrupt,
    elapsed,
    isSatisfied,
    seeds: { from: from + tally.runs, to: to ?? MAX_SEED },
    ...(hashes === undefined ? {} : { hashes }),
    ...(pointTally && { pointTally }),
    here,
    noteRun(run) {
      if (isOwn && run.seed === (shard?.from ?? from)) sample = sampleOf(run);
    },
    saveIfDue: () => record.saveIfDue(tally, elapsed(), extraFields()),
    close: () => record.close(tally, elapsed(), extraFields()),
  });
  let summary: CampaignSummary | undefined;
  try {
    const slowest = await source.count().finally(() => progress.end());
    // Ctrl-C during the very last run cuts nothing short.
    const hasSeedsLeft = !isSatisfied() && (to === null || tally.runs < to - from + 1);
    const cut = interrupt.pressed() && hasSeedsLeft;
    if (!cut && hasSeedsLeft && to !== null) tally.addClaims([OUT_OF_TIME]);
    summary = tally.summary(elapsed(), cut ? 'interrupted' : 'ended');
    if (cut ? tally.runs > 0 : tally.failures > 0) record.write(tally, elapsed(), extraFields());
    listener.counted?.({ summary, rerun });
    if (request.page === true && isToBeShrunk(request, scenario)) {
      // The page describes these failures and links to them, even if they have come too late to get files.
      const described = new ShortestFailures(summary.failures).all.filter(
        ({ files }) => files.trace === undefined,
      );
      summary = await withFailureFiles(summary, setup, host, backend, interrupt, new Set(described));
    }
    summary = await source.explainFailures(summary);
    const inputFiles = inputsOfRun(request);
    if (request.page === true) {
      const place = { out: request.out, inputs: inputFiles };
      summary = { ...summary, page: writeCampaignPage(summary, scenario, slowest, rerun, place, host) };
    }
    addStepSummary(campaignSummary(summary, rerun, plainPaint), host, inputFiles);
    let shardFile: string | null = null;
    if (shard !== undefined && hashes !== undefined && !cut) {
      const state = { ...tally.state(), failures: { ...tally.state().failures, kept: summary.failures } };
      const known = identityOf({ ...request, shard }, scenario, host);
      const content = {
        ...known,
        rerun,
        elapsedMs: elapsed(),
        state,
        ...extraFields(),
        hashes,
        slowest,
        // The points are the same in every shard, and there are thousands.
        ...(points && shard.number === 1 && { points }),
      };
      shardFile = writeShard(content, request.out, host);
    }
    const output = { scenario: scenario.name, out: request.out, inputs: inputFiles };
    const coverage =
      pointTally && shard === undefined && tally.runs > 0 && writeCoverage(pointTally.coverage, output, host);
    if (!cut) record.remove();
    return {
      summary,
      rerun,
      isCutShort: cut,
      record: cut && record.exists ? record.shown : null,
      shardFile,
      ...(coverage && { coverage }),
    };
  } catch (error) {
    // The error ends the campaign, but its results so far are still reported.
    listener.failed?.({ summary: summary ?? tally.summary(elapsed(), 'broken-off'), rerun });
    throw error;
  } finally {
    await source.close();
  }
}

/**
 * Returns the saved progress from which the campaign resumes, or null if it starts over. A queued campaign
 * always resumes, because the queue keeps its workers' results.
 */
async function savedProgress(
  record: CampaignRecord,
  { resume, queue }: CampaignRequest,
  host: Host,
  here: Pick<WorkerPool, 'runs'>,
): Promise<CampaignProgressFile | null> {
  if (resume && queue === undefined) return record.readAndRepeat(here);
  if (!record.exists) return null;
  let why = 'the progress of an earlier run of this campaign';
  if (queue !== undefined) {
    try {
      return await record.readAndRepeat(here);
    } catch (error) {
      if (!(error instanceof CommandError)) throw error;
      why = `${error.message.replace(/^--resume: /, '')}; its results`;
    }
  }
  // A user who forgets --resume must not lose hours of work.
  const aside = record.setAside();
  if (aside !== null) host.progress.notes([`starting over: ${why} is kept in ${aside}`]);
  return null;
}

/** Runs the first shard's first seed. If that ends without a verdict, the first shard reports it. */
async function sampleOfShard(seed: number, here: Pick<WorkerPool, 'runs'>): Promise<SampleRun | undefined> {
  const [run] = (await here.runs({ from: seed, to: seed, isRerun: true })).runs;
  return run && sampleOf(run);
}

/** Rejects `--until-reached` for a scenario without coverage goals, since that campaign would never end. */
function expectSomethingToCover(
  { untilReached, scenario }: CampaignRequest,
  { coverage }: CampaignTally,
): void {
  if (!untilReached || coverage.wanted > 0) return;
  throw new CommandError(
    'usage',
    `--until-reached: ${scenario} has no required property and no coverage state`,
  );
}

function formatResumption(record: CampaignRecord, tally: CampaignTally, from: number): string {
  return tally.runs === 0
    ? `nothing to resume at ${record.shown}: starting at seed ${from}`
    : `resuming after ${formatCount(tally.runs, 'run')} with seed ${from + tally.runs} (${record.shown})`;
}
