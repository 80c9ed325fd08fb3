import { MERGE } from './campaign/merge-command.ts';
import { WORKER } from './campaign/worker-command.ts';
import { CHECK } from './check-command.ts';
import { CHECK_CONFIG } from './check-config.ts';
import { EXPLAIN } from './explain/explain-command.ts';
import { EXPLORE } from './explore/explore-command.ts';
import { CHECK_HISTORY } from './history/check-history.ts';
import { INIT } from './init/write-starter-files.ts';
import { LIST } from './list.ts';
import { CTL } from './live/controller-request.ts';
import { REPLAY_RECORDING } from './live/replay-recordings.ts';
import { CLUSTER } from './live/run-cluster.ts';
import { CONTROLLER } from './live/run-controller.ts';
import { MUTANTS } from './mutants/find-mutants.ts';
import { REPLAY } from './replay/replay-command.ts';
import { SHOW } from './replay/show-trace.ts';
import { WHY } from './replay/why-command.ts';
import type { Subcommand } from './subcommand.ts';
import { TRY } from './try/try-package.ts';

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
