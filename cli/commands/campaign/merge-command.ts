import {
  withActualCommand,
  campaignDocument,
  campaignSuite,
  campaignVerdict,
} from '../../../reports/index.ts';
import { mergeShards } from '../../../runner/campaign/shards/merge-shards.ts';
import type { MergeRequest, MergedCampaign } from '../../../runner/campaign/shards/merge-shards.ts';
import { MAX_LINES_BYTES } from '../../../runner/files/input-file.ts';
import type { CommandHost } from '../../command-host.ts';
import { EXIT, exitCodeOfVerdict } from '../../exit-code.ts';
import type { ExitCode } from '../../exit-code.ts';
import type { JunitOptions } from '../../options/command-request.ts';
import { junitOf, outOf } from '../../options/raw-options.ts';
import { pathValue } from '../../options/values.ts';
import type { Printer } from '../../output/printer.ts';
import { OUTPUT_OPTIONS } from '../../subcommand.ts';
import type { Request, Subcommand } from '../../subcommand.ts';
import { showCampaign } from './show-campaign.ts';

/** Prints the merged campaigns. The most severe verdict decides the exit code. */
function executeMerge(request: MergeRequest, show: Printer, host: CommandHost): ExitCode {
  const merged = mergeShards(request, host);
  const [last, ...earlier] = merged
    .map(({ gate, summary, rerun }) => {
      const suite = campaignSuite(summary, rerun, show.requiresComplete);
      return gate === null ? suite : { ...suite, name: gate };
    })
    .reverse();
  if (last !== undefined) show.suite(() => last, earlier.reverse());
  showMerged(merged, show);
  const codes = merged.map(({ summary }) =>
    exitCodeOfVerdict(campaignVerdict(summary), show.requiresComplete),
  );
  return [EXIT.violated, EXIT.vacuous].find((code) => codes.includes(code)) ?? EXIT.passed;
}

function showMerged(merged: readonly MergedCampaign[], show: Printer): void {
  const [only, ...others] = merged;
  if (only !== undefined && others.length === 0) showCampaign(only.summary, only.rerun, show, only.coverage);
  else if (show.json)
    show.document({
      schema: 1,
      campaigns: merged.map(({ gate, summary, coverage }) => ({
        gate,
        ...campaignDocument(summary, show.requiresComplete),
        ...(coverage && { coverage }),
      })),
    });
  else
    for (const [at, { gate, summary, rerun, coverage }] of merged.entries()) {
      show.lines([...(at === 0 || show.quiet ? [] : ['']), show.paint.bold(gate ?? summary.scenario)]);
      showCampaign(summary, rerun, show, coverage);
    }
}

/** The subcommand `merge`, which combines the results of a campaign that was split with `--shard`. */
export const MERGE: Subcommand<Request & MergeRequest & JunitOptions> = {
  name: 'merge',
  about: 'combine the results of a campaign split with --shard',
  positionals: [['<file...>', 'the shard files, or a folder that contains them']],
  takes: 'the files that --shard has written: merge reports/out/*-of-16.json',
  accepts: ['junit', 'report', 'out', 'requireComplete', ...OUTPUT_OPTIONS],
  describes: { report: 'write the HTML report of the whole campaign' },
  help: withActualCommand(`Example:
  npm run sim -- --seeds 1..1600 --shard 3/16      on the third of sixteen machines
  npm run sim -- merge reports/out/*-of-16.json    the same result as on one machine
`),
  read: ({ positionals, raw }) => ({
    files: positionals.map((file) => pathValue('merge', file)),
    page: raw.report === true,
    out: outOf(raw),
    junit: junitOf(raw),
  }),
  inputs: ({ files }) => files,
  maxInputBytes: MAX_LINES_BYTES,
  execute: executeMerge,
};
