import { MERGE } from '../commands/campaign/merge-command.ts';
import { WORKER } from '../commands/campaign/worker-command.ts';
import { CHECK } from '../commands/check-command.ts';
import { CHECK_CONFIG } from '../commands/check-config.ts';
import { EXPLAIN } from '../commands/explain/explain-command.ts';
import { EXPLORE } from '../commands/explore/explore-command.ts';
import { CHECK_HISTORY } from '../commands/history/check-history.ts';
import { INIT } from '../commands/init/write-starter-files.ts';
import { LIST } from '../commands/list.ts';
import { CTL } from '../commands/live/controller-request.ts';
import { REPLAY_RECORDING } from '../commands/live/replay-recordings.ts';
import { CLUSTER } from '../commands/live/run-cluster.ts';
import { CONTROLLER } from '../commands/live/run-controller.ts';
import { MUTANTS } from '../commands/mutants/find-mutants.ts';
import { REPLAY } from '../commands/replay/replay-command.ts';
import { SHOW } from '../commands/replay/show-trace.ts';
import { WHY } from '../commands/replay/why-command.ts';
import type { Subcommand } from '../subcommand.ts';
import { TRY } from '../commands/try/try-package.ts';

/** The subcommands under their headings in the help, with the most common ones first. */
export const SUBCOMMANDS_BY_HEADING: Readonly<Record<string, readonly Subcommand[]>> = {
  'Commands that set up and run tests:': [INIT, CHECK, LIST, EXPLORE, TRY, CHECK_HISTORY, MUTANTS],
  'Commands that examine a failure:': [REPLAY, SHOW, WHY, EXPLAIN],
  'Commands for campaigns on several machines:': [MERGE, WORKER],
  'Commands for controllers on real machines:': [CHECK_CONFIG, CLUSTER, CONTROLLER, CTL, REPLAY_RECORDING],
};

/** All subcommands, in the order of the help. */
export const SUBCOMMANDS: readonly Subcommand[] = Object.values(SUBCOMMANDS_BY_HEADING).flat();
