import type { Extension } from '../extension.ts';
import type { Subcommand } from '../subcommand.ts';
import { missing } from '../../sim/primitives/values/missing.ts';

type Loader = (extensions: readonly Extension[]) => Promise<Subcommand>;

/** The function that loads each of the centre's subcommands, by the task under which the help lists it, and by name. */
const BY_TASK: Readonly<Record<string, Readonly<Record<string, Loader>>>> = {
  'Set up and run tests:': {
    init: async (extensions) =>
      (await import('../commands/init/write-starter-files.ts')).initCommand(
        extensions.flatMap(({ setups = [] }) => setups),
      ),
    list: async () => (await import('../commands/list.ts')).LIST,
    explore: async () => (await import('../commands/explore/explore-command.ts')).EXPLORE,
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
  },
};

/** The headings of the tasks, in the order of the help. */
export const TASKS: readonly string[] = Object.keys(BY_TASK);

/** The subcommands with which arguments are parsed. */
export interface Subcommands {
  /** The heading under which the help lists each subcommand, by name, in the order of the help. */
  readonly tasks: ReadonlyMap<string, string>;
  readonly loaded: readonly Subcommand[];
}

/** Matches the help command or option. Its short form may begin a group of options, as in `-hV`. */
const HELP = /^(?:-h|(?:--)?help$)/;

/**
 * Loads the subcommands that are needed to parse these arguments: all for the help, and otherwise those whose
 * name occurs. If that name is only the value of an option, the subcommand is loaded but not used.
 */
export async function loadSubcommands(
  argv: readonly string[],
  extensions: readonly Extension[],
): Promise<Subcommands> {
  const all = Object.entries(BY_TASK).flatMap(([task, loaders]) =>
    Object.entries(loaders).map(([name, load]) => ({ name, task, load })),
  );
  for (const { name, after, load } of extensions.flatMap(({ commands }) => commands)) {
    const at = all.findIndex((each) => each.name === after);
    all.splice(at + 1, 0, { name, task: all[at]?.task ?? missing(`the subcommand ${after}`), load });
  }
  const needsAll = argv.some((argument) => HELP.test(argument));
  const loaded: Subcommand[] = [];
  for (const { name, load } of all) if (needsAll || argv.includes(name)) loaded.push(await load(extensions));
  return { tasks: new Map(all.map(({ name, task }) => [name, task])), loaded };
}
