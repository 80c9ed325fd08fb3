import { Help, Option } from 'commander';
import type { Command, HelpConfiguration } from 'commander';
import { closestMatch } from '../../sim/primitives/values/closest-match.ts';
import { CommandError } from '../../runner/host/command-error.ts';
import { COMMON_OPTIONS } from '../options/run-options.ts';
import type { Subcommand } from '../subcommand.ts';
import { EXAMPLES, MAIN_USES, MORE_HELP } from './examples.ts';
import { TASKS } from './subcommands.ts';

/** The words after `help` that select the options of runs and campaigns, which have no subcommand. */
const RUN_TOPICS = ['run', 'campaign'];

const STYLE: HelpConfiguration = { styleTitle: (title) => `\u001b[1m${title}\u001b[22m` };

/** Configures `--help`, which fits on one screen: three examples, the common options and the commands by task. */
export function configureOverview(program: Command, subcommands: readonly Subcommand[]): void {
  program.description(MAIN_USES).configureHelp({
    ...STYLE,
    visibleArguments: () => [],
    subcommandTerm: (command) =>
      subcommands.find(({ name }) => name === command.name())?.term ?? command.name(),
    formatHelp(command, helper) {
      // The other options are hidden only here, because the parser suggests only visible ones for a misspelt option.
      helper.visibleOptions = ({ options }) =>
        options.filter((each) => each.helpGroupHeading === COMMON_OPTIONS);
      // One screen has no room for empty lines after the usage, or between the groups of commands.
      const lines = Help.prototype.formatHelp.call(this, command, helper).split('\n');
      const isGap = (line: string, at: number): boolean =>
        line === '' && (at === 1 || TASKS.slice(1).some((task) => lines[at + 1]?.includes(task)));
      return `${lines.filter((line, at) => !isGap(line, at)).join('\n')}\n${MORE_HELP}\n`;
    },
  });
}

/** Configures the help of a subcommand, which lists its own options and the top-level ones that it accepts. */
export function configureSubcommandHelp(
  command: Command,
  { accepts, describes = {}, help }: Subcommand,
  program: Command,
): void {
  const shared = accepts.flatMap((name) =>
    program.options
      .filter((option) => option.attributeName() === name && !option.hidden)
      .map(({ flags, description }) => new Option(flags, describes[name] ?? description)),
  );
  command.configureHelp({
    ...STYLE,
    visibleOptions: () => [...command.options, ...shared, new Option('-h, --help', 'print this help')],
  });
  if (help !== undefined) command.addHelpText('after', `\n${help}`);
}

/**
 * Writes what the command `help` prints for the words that follow it.
 *
 * @throws {CommandError} of kind `usage` if they name no command
 */
export function writeHelp(program: Command, [topic, ...others]: readonly string[]): void {
  const isGoTest = [topic, ...others].join(' ') === 'go test';
  if (others.length > 0 && !isGoTest)
    throw new CommandError('usage', 'help takes one command, as in: help check');
  if (topic === undefined) program.outputHelp();
  else if (RUN_TOPICS.includes(topic)) writeRunHelp(program);
  else subcommandOf(program, topic).outputHelp();
}

function writeRunHelp(program: Command): void {
  program
    .usage('[options]')
    .description('make one run, or a campaign of one run for each seed')
    .configureHelp({ ...STYLE, visibleArguments: () => [], visibleCommands: () => [] })
    .addHelpText('after', `\n${EXAMPLES}`)
    .outputHelp();
}

function subcommandOf(program: Command, name: string): Command {
  const command = program.commands.find((each) => each.name() === name);
  if (command !== undefined) return command;
  const topics = [...RUN_TOPICS, ...program.commands.map((each) => each.name())];
  const nearest = closestMatch(name, topics);
  const hint = nearest === null ? `one of ${topics.join(', ')}` : `a command: did you mean ${nearest}?`;
  throw new CommandError('usage', `help takes ${hint}`);
}
