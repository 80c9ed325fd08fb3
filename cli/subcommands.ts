import { campaign } from './campaign/campaign.ts';
import { CHECK } from './check/check-command.ts';
import { CHECK_CONFIG } from './check-config.ts';
import { EXPLAIN } from './explain/explain.ts';
import { EXPLORE } from './explore/explore-command.ts';
import { CHECK_HISTORY } from './history/check-history.ts';
import { INIT } from './init/write-starter-files.ts';
import { inputsOfRun } from './input/inputs.ts';
import { LIST } from './list.ts';
import { CTL } from './live/controller-request.ts';
import { REPLAY_RECORDING } from './live/replay-recordings.ts';
import { CLUSTER } from './live/run-cluster.ts';
import { CONTROLLER } from './live/run-controller.ts';
import type { Host } from './host.ts';
import { expectBundledWith } from './mutants/expect-mutants.ts';
import { MUTANTS } from './mutants/find-mutants.ts';
import type { CampaignRequest, RunRequest } from './options/command-request.ts';
import { runsByWorkers } from './campaign/queue/runs-by-workers.ts';
import { WORKER } from './campaign/queue/work.ts';
import { REPLAY } from './replay/replay-command.ts';
import { runOnce } from './run/run-once.ts';
import { MERGE } from './campaign/shards/merge-shards.ts';
import { SHOW } from './replay/show-trace.ts';
import { backendFor } from './simulation-backend.ts';
import type { SimulationBackend } from './simulation-backend.ts';
import type { Action, Subcommand } from './subcommand.ts';
import { TRY } from './try/try-package.ts';
import { WHY } from './replay/why.ts';

/** All subcommands, in the order of the help. */
export const SUBCOMMANDS: readonly Subcommand[] = [
  CHECK,
  REPLAY,
  SHOW,
  WHY,
  EXPLAIN,
  EXPLORE,
  MERGE,
  WORKER,
  CHECK_CONFIG,
  CONTROLLER,
  REPLAY_RECORDING,
  CLUSTER,
  CTL,
  CHECK_HISTORY,
  INIT,
  TRY,
  LIST,
  MUTANTS,
];

/** What options without a subcommand ask for, by the name of their request. */
export const RUNS: { readonly run: Action<RunRequest>; readonly campaign: Action<CampaignRequest> } = {
  run: {
    inputs: inputsOfRun,
    async execute(request, show, host, backend) {
      const { opened, machine } = await openedFor(request, host, backend);
      return runOnce(request, show, machine, opened);
    },
  },
  campaign: {
    inputs: inputsOfRun,
    async execute(request, show, host, backend) {
      const { queue } = request;
      const { opened, machine } = await openedFor(request, host, backend);
      return queue === undefined
        ? campaign(request, show, machine, opened)
        : campaign(request, show, machine, opened, (course) => runsByWorkers(course, queue, opened));
    },
  },
};

/** The backend for what is to be run, and the machine that says which known bug the code has in it. */
async function openedFor(
  { scenario, mutant, upgradeFrom }: RunRequest | CampaignRequest,
  host: Host,
  backend: SimulationBackend,
): Promise<{ readonly opened: SimulationBackend; readonly machine: Host }> {
  const opened = await backendFor(scenario, backend, mutant, upgradeFrom);
  if (opened !== backend && mutant !== null) return { opened, machine: { ...host, mutant } };
  expectBundledWith(mutant, host, backend);
  return { opened, machine: host };
}
