import { resolve } from 'node:path';
import {
  STALE_CAMPAIGN_NOTE,
  CampaignTally,
  MAX_SEED,
  campaignSuite,
  counted,
  substituteOf,
} from '../../reports/index.ts';
import type { CampaignFrame } from '../../reports/index.ts';
import { CommandError } from '../command-error.ts';
import { concludeCampaign } from './conclude-campaign.ts';
import type { ExitCode } from '../exit-code.ts';
import { EXIT } from '../exit-code.ts';
import { GatheredInputs } from './external-inputs.ts';
import type { Host } from '../host.ts';
import type { Interrupt } from '../interrupt.ts';
import { interruptible } from '../interrupt.ts';
import type { CampaignRequest } from '../options/command-request.ts';
import { expectWritable } from '../output/output-file.ts';
import { progressOf } from '../output/progress.ts';
import { CampaignRecord } from './record/campaign-record.ts';
import type { CampaignProgressFile } from './record/progress-file.ts';
import { rerunOptions } from '../run/rerun-options.ts';
import { identityOf, writeShard } from './shards/shard-file.ts';
import { campaignExitCode, showCampaign } from './show-campaign.ts';
import type { Show } from '../output/show.ts';
import type { ScenarioChanges, SimulationBackend } from '../simulation-backend.ts';
import { runsByThreads } from './workers/runs-by-threads.ts';
import type { CampaignSetup } from './workers/worker-pool.ts';
import type { CampaignCourse, RunSource } from './run-source.ts';

/**
 * One run for each seed of a range, or as many as the time allows. Ctrl-C ends it with what is known by then. Whatever makes the runs,
 * and however many there are at a time, what comes of it is the same.
 */
export function campaign(
  request: CampaignRequest,
  show: Show,
  host: Host,
  backend: Pick<SimulationBackend, 'open'>,
  sourceFor = (course: CampaignCourse): Promise<RunSource> => runsByThreads(course, backend),
): Promise<ExitCode> {
  // Listens from the start: a campaign that is stopped early still prints a document, if an empty one.
  return interruptible(host, (interrupt) => executed(request, show, host, backend, sourceFor, interrupt));
}

async function executed(
  request: CampaignRequest,
  show: Show,
  host: Host,
  backend: Pick<SimulationBackend, 'open'>,
  sourceFor: (course: CampaignCourse) => Promise<RunSource>,
  interrupt: Interrupt,
): Promise<ExitCode> {
  const scenario = backend.open(request.scenario, request);
  show.notes(scenario.notes);
  if (scenario.stale !== undefined && request.gate === undefined) show.notes(STALE_CAMPAIGN_NOTE);
  expectWritable(resolve(host.directory, request.out));
  const { from, to, shard } = request;
  const frame: CampaignFrame = {
    scenario: scenario.name,
    ...substituteOf(scenario),
    from,
    to,
    properties: scenario.properties,
    // One part of a campaign need not have seen everything.
    required: shard === undefined ? scenario.required : [],
    isPart: shard !== undefined,
    untilCovered: request.untilCovered,
    untilFailure: request.untilFailure === true,
  };
  expectSomethingToCover(request, new CampaignTally(frame));
  const record = new CampaignRecord(request, scenario, host);
  const before = earlier(record, request, show);
  const tally = before === null ? new CampaignTally(frame) : CampaignTally.from(frame, before.state);
  if (request.resume || tally.runs > 0) show.notes([resumption(record, tally, from)]);
  const inputs = new GatheredInputs(request.scenario, before?.inputs);
  /** Of the runs so far, if the parts of the campaign are added up later. */
  const hashes = shard === undefined ? undefined : [...(before?.hashes ?? [])];
  const also = (): Pick<CampaignProgressFile, 'hashes' | 'inputs'> => ({
    ...(hashes === undefined ? {} : { hashes }),
    inputs: inputs.all,
  });
  const start = host.clock() - (before?.elapsedMs ?? 0);
  const elapsed = (): number => host.clock() - start;
  const enough = (): boolean =>
    (request.untilCovered && tally.coverage.missing.length === 0) ||
    (request.untilFailure === true && tally.failures > 0);
  const progress = progressOf(request, host);
  const rerun = host.gate ?? rerunOptions(request);
  const setup: CampaignSetup = {
    scenario: request.scenario,
    changes: changesOf(request),
    digest: scenario.digest,
    ...(request.mutant !== null && { mutant: request.mutant }),
    ...(request.upgradeFrom !== undefined && { upgradeFrom: request.upgradeFrom }),
    out: request.out,
    rerun,
  };
  const source = await sourceFor({
    ...{ request, scenario, setup, tally, inputs, progress, host, interrupt, elapsed, enough },
    ...{
      seeds: { from: from + tally.runs, to: to ?? MAX_SEED },
      ...(hashes === undefined ? {} : { hashes }),
    },
    keep: () => record.keep(tally, elapsed(), also()),
    close: () => {
      record.close(tally, elapsed(), also());
    },
  });
  try {
    const slowest = await source.count().catch((error: unknown) => {
      progress.end();
      // The error ends the campaign; what the runs before it have shown is not lost.
      const known = tally.summary(elapsed(), 'broken-off');
      show.suiteSoFar(() => campaignSuite(known, rerun));
      if (error instanceof CommandError && !show.json && tally.runs > 0) showCampaign(known, rerun, show);
      throw error;
    });
    progress.end();
    // Ctrl-C during the very last run cuts nothing short.
    const cut = interrupt.pressed() && !enough() && (to === null || tally.runs < to - from + 1);
    if (!cut) record.remove();
    else if (tally.runs > 0) record.write(tally, elapsed(), also());
    const made = tally.summary(elapsed(), cut ? 'interrupted' : 'ended');
    const summary = await concludeCampaign(
      { made, scenario, request, rerun, slowest },
      (known) => source.explained(known),
      show,
      host,
    );
    if (cut && record.exists && !show.json && !show.quiet) {
      const command = request.queue === undefined ? 'The same command with --resume' : 'The same command';
      show.lines(['', `${command} resumes from here (${record.shown}).`]);
    }
    if (shard !== undefined && hashes !== undefined && !cut) {
      const state = { ...tally.state(), failures: { ...tally.state().failures, kept: summary.failures } };
      const known = identityOf({ ...request, shard }, scenario, host);
      const content = {
        ...known,
        ...{ rerun, elapsedMs: elapsed(), state, hashes, slowest, inputs: inputs.all },
      };
      const path = writeShard(content, request.out, host);
      if (!show.json && !show.quiet) show.lines(['', `Shard ${shard.number} of ${shard.of}: ${path}`]);
    }
    return cut ? EXIT.interrupted : campaignExitCode(summary);
  } finally {
    await source.close();
  }
}

/** How far this very campaign had come, if it is to go on; null if it begins anew. Workers keep what they have made, so theirs does. */
function earlier(
  record: CampaignRecord,
  { resume, queue }: CampaignRequest,
  show: Show,
): CampaignProgressFile | null {
  if (resume && queue === undefined) return record.read();
  if (!record.exists) return null;
  let why = 'the progress of an earlier run of this campaign';
  if (queue !== undefined) {
    try {
      return record.read();
    } catch (error) {
      if (!(error instanceof CommandError)) throw error;
      why = `${error.message.replace(/^--resume: /, '')}; its results`;
    }
  }
  // A user who forgets --resume must not lose hours of work.
  show.notes([`starting over: ${why} is kept in ${String(record.setAside())}`]);
  return null;
}

/** Without any state to see, a campaign for coverage would never end. */
function expectSomethingToCover(
  { untilCovered, scenario }: CampaignRequest,
  { coverage }: CampaignTally,
): void {
  if (!untilCovered || coverage.wanted > 0) return;
  throw new CommandError(
    'usage',
    `--until-covered: ${scenario} has no required property and no coverage state`,
  );
}

function resumption(record: CampaignRecord, tally: CampaignTally, from: number): string {
  return tally.runs === 0
    ? `nothing to resume at ${record.shown}: starting at seed ${from}`
    : `resuming after ${counted(tally.runs, 'run')} with seed ${from + tally.runs} (${record.shown})`;
}

function changesOf({ nodes, durationMicros, config, properties }: CampaignRequest): ScenarioChanges {
  return { nodes, durationMicros, config, properties };
}
