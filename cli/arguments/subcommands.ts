import type { Subcommand } from '../subcommand.ts';

type Loaders = Readonly<Record<string, () => Promise<Subcommand>>>;

/** The function that loads each subcommand, by the task under which the help lists it, and by name. */
const BY_TASK: Readonly<Record<string, Loaders>> = {
  'Set up and run tests:': {
    init: async () => (await import('../commands/init/write-starter-files.ts')).INIT,
    check: async () => (await import('../../extensions/check/commands/check-command.ts')).CHECK,
    go: async () => (await import('../../extensions/programs/commands/go-test/go-test-command.ts')).GO_TEST,
    list: async () => (await import('../commands/list.ts')).LIST,
    explore: async () => (await import('../commands/explore/explore-command.ts')).EXPLORE,
    try: async () => (await import('../../extensions/programs/commands/try/try-package.ts')).TRY,
    'check-history': async () => (await import('../commands/history/check-history.ts')).CHECK_HISTORY,
    mutants: async () => (await import('../commands/mutants/find-mutants.ts')).MUTANTS,
    merge: async () => (await import('../commands/campaign/merge-command.ts')).MERGE,
    worker: async () => (await import('../commands/campaign/worker-command.ts')).WORKER,
  },
  'Examine a failure:': {
    replay: async () => (await import('../commands/replay/replay-command.ts')).REPLAY,
    show: async () => (await import('../commands/replay/show-trace.ts')).SHOW,
    why: async () => (await import('../commands/replay/why-command.ts')).WHY,
    explain: async () => (await import('../commands/explain/explain-command.ts')).EXPLAIN,
  },
  'Operate real controllers:': {
    'check-config': async () => (await import('../commands/check-config.ts')).CHECK_CONFIG,
    cluster: async () => (await import('../../extensions/live/commands/run-cluster.ts')).CLUSTER,
    controller: async () => (await import('../../extensions/live/commands/run-controller.ts')).CONTROLLER,
    ctl: async () => (await import('../../extensions/live/commands/controller-request.ts')).CTL,
    'replay-recording': async () =>
      (await import('../../extensions/live/commands/replay-recordings.ts')).REPLAY_RECORDING,
  },
};

const LOADERS: Loaders = Object.fromEntries(
  Object.values(BY_TASK).flatMap((loaders) => Object.entries(loaders)),
);

/** The headings of the tasks, in the order of the help. */
export const TASKS: readonly string[] = Object.keys(BY_TASK);

/** Returns the heading under which the help lists a subcommand. */
export function taskOf(name: string): string {
  return Object.entries(BY_TASK).find(([, loaders]) => name in loaders)?.[0] ?? 'Commands:';
}

/** The names of all subcommands, in the order of the help. */
export const SUBCOMMAND_NAMES: readonly string[] = Object.keys(LOADERS);

/** Matches the help command or option. Its short form may begin a group of options, as in `-hV`. */
const HELP = /^(?:-h|(?:--)?help$)/;

/**
 * Loads the subcommands that are needed to parse these arguments: all for the help, and otherwise those whose
 * name occurs. If that name is only the value of an option, the subcommand is loaded but not used.
 */
export async function loadSubcommands(argv: readonly string[]): Promise<readonly Subcommand[]> {
  const needsAll = argv.some((argument) => HELP.test(argument));
  const loaded: Subcommand[] = [];
  for (const [name, load] of Object.entries(LOADERS))
    if (needsAll || argv.includes(name)) loaded.push(await load());
  return loaded;
}
