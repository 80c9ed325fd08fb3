import { CampaignTally, PointTally, campaignSummary, plainPaint } from '../../../reports/index.ts';
import type { CampaignFailure, CampaignSummary, Rerun } from '../../../reports/index.ts';
import { writeCoverage } from '../../coverage/coverage-result.ts';
import type { CoverageResult } from '../../coverage/coverage-result.ts';
import { addStepSummary } from '../../files/step-summary.ts';
import type { Host } from '../../host/host.ts';
import { deservesFiles } from '../../run/failure-files.ts';
import { ShortestFailures } from '../../shrink/shrink-kinds.ts';
import { writeCampaignPage } from '../campaign-page-file.ts';
import { groupShards } from './group-shards.ts';
import type { GatheredCampaign } from './group-shards.ts';
import { partFilesOf, readShard } from './shard-file.ts';

/** The options of the `merge` command: the shard files, and where its HTML report goes. */
export interface MergeRequest {
  readonly files: readonly string[];
  /** Whether to write an HTML report of the whole campaign. */
  readonly page: boolean;
  /** The directory for the HTML report. */
  readonly out: string;
}

/** The result of merging a campaign's shards. */
export interface MergedCampaign {
  readonly gate: string | null;
  readonly summary: CampaignSummary;
  readonly rerun: Rerun;
  /** Absent unless the shards ran with `--coverage`. */
  readonly coverage?: CoverageResult;
}

/**
 * Merges shard files into the result that a single machine would have given. Files of different gates give
 * separate campaigns.
 */
export function mergeShards(request: MergeRequest, host: Host): readonly MergedCampaign[] {
  const files = partFilesOf(request.files, host);
  const campaigns = groupShards(files.map((file) => ({ file, content: readShard(file, host) })));
  const merged = campaigns.map((campaign) => ({
    ...mergedCampaign(campaign, { ...request, files }, host),
    ...mergedCoverage(campaign, { ...request, files }, host),
  }));
  for (const { summary, rerun } of merged)
    addStepSummary(campaignSummary(summary, rerun, plainPaint), host, files);
  return merged;
}

/**
 * Removes the shrunk runs that an unsharded campaign would not have. Each shard shrinks one failure of each
 * kind, but a single machine shrinks only the one with the fewest events among all seeds.
 */
function withSoonestShrunk(summary: CampaignSummary): CampaignSummary {
  const soonest = new ShortestFailures(summary.failures);
  const failures = summary.failures.map((failure) => {
    const { shrunk, ...rest } = failure;
    return shrunk === undefined || soonest.has(failure) ? failure : rest;
  });
  return { ...summary, failures };
}

function mergedCoverage(
  { parts }: GatheredCampaign,
  { out, files }: MergeRequest,
  host: Host,
): Pick<MergedCampaign, 'coverage'> {
  const [{ points, frame }] = parts;
  if (points === undefined) return {};
  const tally = new PointTally(points);
  for (const { pointCounts } of parts) if (pointCounts !== undefined) tally.append(pointCounts);
  return { coverage: writeCoverage(tally.coverage, { scenario: frame.scenario, out, inputs: files }, host) };
}

function mergedCampaign(
  { gate, parts }: GatheredCampaign,
  { out, page, files }: MergeRequest,
  host: Host,
): MergedCampaign {
  const [{ rerun }] = parts;
  // A gate over generated specs knows only the properties that its own runs had.
  const properties = new Map(parts.flatMap((part) => part.frame.properties.map((info) => [info.id, info])));
  const frame = { ...parts[0].frame, properties: [...properties.values()] };
  const tally = new CampaignTally(frame);
  const adopt = (failure: CampaignFailure): CampaignFailure => {
    const { chain, ...rest } = failure;
    const hasFiles = deservesFiles(failure.violation, tally.failed);
    return {
      ...rest,
      files: hasFiles ? failure.files : {},
      ...(tally.failures === 0 && chain !== undefined ? { chain } : {}),
    };
  };
  for (const { state, hashes } of parts) tally.append(state, hashes, adopt);
  const merged = withSoonestShrunk(tally.summary(Math.max(...parts.map(({ elapsedMs }) => elapsedMs))));
  if (!page) return { gate, summary: merged, rerun };
  const slowest = parts.flatMap((part) => part.slowest).sort((a, b) => b.realMs - a.realMs);
  const place = { out, inputs: files, ...(gate === null ? {} : { name: gate }) };
  const path = writeCampaignPage(merged, frame, slowest, rerun, place, host);
  return { gate, summary: { ...merged, page: path }, rerun };
}
