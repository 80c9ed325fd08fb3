import {
  CampaignTally,
  campaignDocument,
  campaignSuite,
  campaignSummary,
  plainPaint,
} from '../../../reports/index.ts';
import type { CampaignFailure, CampaignSummary, Rerun } from '../../../reports/index.ts';
import { writeCampaignPage } from '../campaign-page-file.ts';
import type { ExitCode } from '../../exit-code.ts';
import { EXIT } from '../../exit-code.ts';
import { deservesFiles } from '../../run/failure-files.ts';
import type { Host } from '../../host.ts';
import { campaignExitCode, showCampaign } from '../show-campaign.ts';
import type { Show } from '../../output/show.ts';
import { SoonestFailures } from '../../shrink/shrink-kinds.ts';
import { addStepSummary } from '../../output/step-summary.ts';
import { gathered } from './gathered-parts.ts';
import type { GatheredCampaign } from './gathered-parts.ts';
import { partFilesOf, readShard } from './shard-file.ts';
import type { Request, Subcommand } from '../../subcommand.ts';
import { SHOWING } from '../../subcommand.ts';
import { asCalled } from '../../../reports/index.ts';
import { MAX_LINES_BYTES } from '../../input/input-file.ts';
import type { JunitOptions } from '../../options/command-request.ts';
import { junitOf, outOf } from '../../options/raw-options.ts';
import { pathValue } from '../../options/values.ts';

/** The parts of a campaign, to be added up. */
export interface MergeRequest extends Request, JunitOptions {
  readonly files: readonly string[];
  /** Write a page of the whole campaign. */
  readonly page: boolean;
  /** Directory for that page. */
  readonly out: string;
}

/** A campaign whose parts were added up. */
interface MergedCampaign {
  readonly gate: string | null;
  readonly summary: CampaignSummary;
  readonly rerun: Rerun;
}

/**
 * Adds up the parts of campaigns: what comes of each is what one machine would have said. The files of several gates are told
 * apart, and the most severe exit code counts.
 */
export function mergeShards(request: MergeRequest, show: Show, host: Host): ExitCode {
  const files = partFilesOf(request.files, host);
  const campaigns = gathered(files.map((file) => ({ file, content: readShard(file, host) })));
  const merged = campaigns.map((campaign) => mergedCampaign(campaign, { ...request, files }, host));
  const [last, ...earlier] = merged
    .map(({ gate, summary, rerun }) => {
      const suite = campaignSuite(summary, rerun);
      return gate === null ? suite : { ...suite, name: gate };
    })
    .reverse();
  if (last !== undefined) show.suite(() => last, earlier.reverse());
  showMerged(merged, show);
  for (const { summary, rerun } of merged)
    addStepSummary(campaignSummary(summary, rerun, plainPaint), host, files);
  const codes = merged.map(({ summary }) => campaignExitCode(summary));
  return [EXIT.violated, EXIT.vacuous].find((code) => codes.includes(code)) ?? EXIT.passed;
}

function showMerged(merged: readonly MergedCampaign[], show: Show): void {
  const [only, ...others] = merged;
  if (only !== undefined && others.length === 0) showCampaign(only.summary, only.rerun, show);
  else if (show.json)
    show.document({
      schema: 1,
      campaigns: merged.map(({ gate, summary }) => ({ gate, ...campaignDocument(summary) })),
    });
  else
    for (const [at, { gate, summary, rerun }] of merged.entries()) {
      show.lines([...(at === 0 || show.quiet ? [] : ['']), show.paint.bold(gate ?? summary.scenario)]);
      showCampaign(summary, rerun, show);
    }
}

/** Each part has shrunk one failure of each kind; one machine would have shrunk the soonest of them. */
function withSoonestShrunk(summary: CampaignSummary): CampaignSummary {
  const soonest = new SoonestFailures(summary.failures);
  const failures = summary.failures.map((failure) => {
    const { shrunk, ...rest } = failure;
    return shrunk === undefined || soonest.has(failure) ? failure : rest;
  });
  return { ...summary, failures };
}

function mergedCampaign(
  { gate, parts }: GatheredCampaign,
  { out, page, files }: MergeRequest,
  host: Host,
): MergedCampaign {
  const [{ frame, rerun }] = parts;
  const tally = new CampaignTally(frame);
  const adopted = (failure: CampaignFailure): CampaignFailure => {
    const { chain, ...rest } = failure;
    const hasFiles = deservesFiles(failure.violation, tally);
    return {
      ...rest,
      files: hasFiles ? failure.files : {},
      ...(hasFiles && chain !== undefined ? { chain } : {}),
    };
  };
  for (const { state, hashes } of parts) tally.append(state, hashes, adopted);
  const made = withSoonestShrunk(tally.summary(Math.max(...parts.map(({ elapsedMs }) => elapsedMs))));
  if (!page) return { gate, summary: made, rerun };
  const slowest = parts.flatMap((part) => part.slowest).sort((a, b) => b.realMs - a.realMs);
  const place = { out, inputs: files, ...(gate === null ? {} : { name: gate }) };
  const path = writeCampaignPage(made, frame, slowest, rerun, place, host);
  return { gate, summary: { ...made, page: path }, rerun };
}

/** The command `merge`. */
export const MERGE: Subcommand<MergeRequest> = {
  name: 'merge',
  about: 'combine the results of a campaign split with --shard',
  words: [['<file...>', 'the shard files, or a folder that contains them']],
  takes: 'the files that --shard has written: merge reports/out/*-of-16.json',
  accepts: [...SHOWING, 'junit', 'report', 'out'],
  help: asCalled(`Also accepted: --report (HTML report of the whole campaign), --out, --junit, --json, --quiet, --verbose.

Example:
  npm run sim -- --seeds 1..1600 --shard 3/16      on the third of sixteen machines
  npm run sim -- merge reports/out/*-of-16.json    the same result as on one machine
`),
  read: ({ words, raw }) => ({
    files: words.map((file) => pathValue('merge', file)),
    page: raw.report === true,
    out: outOf(raw),
    junit: junitOf(raw),
  }),
  inputs: ({ files }) => files,
  mostBytes: MAX_LINES_BYTES,
  execute: mergeShards,
};
