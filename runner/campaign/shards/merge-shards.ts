import { CampaignTally, campaignSummary, plainPaint } from '../../../reports/index.ts';
import type { CampaignFailure, CampaignSummary, Rerun } from '../../../reports/index.ts';
import { addStepSummary } from '../../files/step-summary.ts';
import type { Host } from '../../host/host.ts';
import { deservesFiles } from '../../run/failure-files.ts';
import { SoonestFailures } from '../../shrink/shrink-kinds.ts';
import { writeCampaignPage } from '../campaign-page-file.ts';
import { gathered } from './gathered-parts.ts';
import type { GatheredCampaign } from './gathered-parts.ts';
import { partFilesOf, readShard } from './shard-file.ts';

/** The parts of a campaign, to be added up. */
export interface MergeRequest {
  readonly files: readonly string[];
  /** Write a page of the whole campaign. */
  readonly page: boolean;
  /** Directory for that page. */
  readonly out: string;
}

/** A campaign whose parts were added up. */
export interface MergedCampaign {
  readonly gate: string | null;
  readonly summary: CampaignSummary;
  readonly rerun: Rerun;
}

/**
 * Adds up the parts of campaigns: what comes of each is what one machine would have said. The files of several gates are told
 * apart.
 */
export function mergeShards(request: MergeRequest, host: Host): readonly MergedCampaign[] {
  const files = partFilesOf(request.files, host);
  const campaigns = gathered(files.map((file) => ({ file, content: readShard(file, host) })));
  const merged = campaigns.map((campaign) => mergedCampaign(campaign, { ...request, files }, host));
  for (const { summary, rerun } of merged)
    addStepSummary(campaignSummary(summary, rerun, plainPaint), host, files);
  return merged;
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
