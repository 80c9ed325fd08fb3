import { campaignSuite, campaignVerdict, formatFailureKinds } from '../../../reports/index.ts';
import { openSystemOf } from '../../../runner/backend/expect-mutants.ts';
import type { SimulationBackend } from '../../../runner/backend/simulation-backend.ts';
import { runCampaign } from '../../../runner/campaign/campaign.ts';
import type { CampaignListener } from '../../../runner/campaign/campaign.ts';
import { runsByWorkers } from '../../../runner/campaign/queue/runs-by-workers.ts';
import type { RunningCampaign } from '../../../runner/campaign/run-source.ts';
import { shardLine } from '../../../runner/campaign/shards/shard-file.ts';
import { inputsOfRun } from '../../../runner/files/inputs.ts';
import type { CommandHost } from '../../command-host.ts';
import { EXIT, exitCodeOfVerdict } from '../../exit-code.ts';
import type { ExitCode } from '../../exit-code.ts';
import type { CampaignCommand } from '../../options/command-request.ts';
import type { Printer } from '../../output/printer.ts';
import { showKept } from '../run/show-run.ts';
import type { Action } from '../../subcommand.ts';
import { showCampaign } from './show-campaign.ts';
import { asCommandError } from '../../../runner/host/command-error.ts';

/** Runs a campaign, prints its summary, and returns the exit code. */
export async function executeCampaign(
  request: CampaignCommand,
  show: Printer,
  host: CommandHost,
  backend: SimulationBackend,
): Promise<ExitCode> {
  const { queue, shard } = request;
  /** With `--json`, an error takes the place of the document, so it has to name the failures. */
  let unprinted: readonly string[] = [];
  const listener: CampaignListener = {
    counted: ({ summary, rerun }) => show.suite(() => campaignSuite(summary, rerun)),
    failed({ summary, rerun }) {
      show.suiteSoFar(() => campaignSuite(summary, rerun));
      if (show.json) unprinted = formatFailureKinds(summary);
      else if (summary.seeds.done > 0) showCampaign(summary, rerun, show);
    },
  };
  const sourceFor = queue && ((course: RunningCampaign) => runsByWorkers(course, queue, backend));
  const { summary, rerun, isCutShort, record, shardFile, coverage } = await runCampaign(
    { ...request, namesOneFailure: !namesFurtherFailures(request, show) },
    host,
    backend,
    listener,
    sourceFor,
  ).catch((error: unknown) => {
    throw unprinted.length === 0 ? error : asCommandError(error).withNote(unprinted.join('\n'));
  });
  show.suite(() => campaignSuite(summary, rerun, show.requiresComplete));
  showCampaign(summary, rerun, show, coverage);
  for (const { shrunk } of summary.failures) showKept(shrunk?.kept, show);
  if (!show.json && !show.quiet) {
    const command = queue === undefined ? 'The same command with --resume' : 'The same command';
    if (record !== null) show.lines(['', `${command} resumes from here (${record}).`]);
    if (shard !== undefined && shardFile !== null) show.lines(['', shardLine(shard, shardFile)]);
  }
  return isCutShort ? EXIT.interrupted : exitCodeOfVerdict(campaignVerdict(summary), show.requiresComplete);
}

/** Whether some output names the files of failures other than the one that the summary shows. */
function namesFurtherFailures({ junit, page, shard }: CampaignCommand, { json, verbose }: Printer): boolean {
  return json || verbose || junit !== null || page === true || shard !== undefined;
}

/** The action for a range of seeds or a time limit, which runs a campaign. */
export const CAMPAIGN: Action<CampaignCommand> = {
  inputs: inputsOfRun,
  async execute(request, show, host, loadBackend) {
    const system = await openSystemOf(request, host, await loadBackend());
    return executeCampaign(request, show, system.host, system.backend);
  },
};
