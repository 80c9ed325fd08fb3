import { Command, CommanderError } from 'commander';
import { COMMAND } from '../../reports/index.ts';
import { CommandError } from '../../runner/host/command-error.ts';
import { CAMPAIGN } from '../commands/campaign/campaign-command.ts';
import { RUN } from '../commands/run/run-command.ts';
import type { Action, Request, Subcommand } from '../subcommand.ts';
import { SUBCOMMANDS } from './subcommands.ts';
import { EXAMPLES } from './examples.ts';
import { refuseOthers, refuseRepeated, sentence, unknownWord } from './option-errors.ts';
import { showOf } from '../options/raw-options.ts';
import type { RawOptions } from '../options/raw-options.ts';
import { runOptions, runOrCampaign } from '../options/run-or-campaign.ts';

/** What the arguments ask for; or a text to print, if they ask for help or the version. `json`: as a document. */
export type Reading =
  | ({ readonly kind: 'request' } & Asked)
  | { readonly kind: 'help' | 'version'; readonly text: string; readonly json: boolean };

/** What is asked for, and what does it. */
interface Asked {
  readonly request: Request;
  readonly action: Action;
}

/** What is fixed about the command line. */
interface ReadingConditions {
  readonly version: string;
  /** Whether help may be coloured. */
  readonly colours: boolean;
}

/**
 * Reads the arguments of the command.
 *
 * @throws {CommandError} of kind `usage` with one sentence, if they make no sense
 */
export function readRequest(argv: readonly string[], conditions: ReadingConditions): Reading {
  let text = '';
  const found: { asked?: Asked } = {};
  const program = commandLine(conditions, (asked) => {
    found.asked = asked;
  });
  for (const command of [program, ...program.commands]) {
    command.exitOverride().configureOutput({
      writeOut: (piece) => {
        text += piece;
      },
      writeErr: () => undefined,
      getOutHelpWidth: () => 100,
      getOutHasColors: () => conditions.colours,
    });
  }
  try {
    program.parse(argv, { from: 'user' });
  } catch (error) {
    if (!(error instanceof CommanderError)) throw error;
    if (error.exitCode !== 0) throw new CommandError('usage', sentence(error.message, argv));
    return {
      kind: error.code === 'commander.version' ? 'version' : 'help',
      text,
      json: argv.includes('--json'),
    };
  }
  if (found.asked === undefined) throw new Error('no command handled the arguments');
  return { kind: 'request', ...found.asked };
}

function commandLine({ version }: ReadingConditions, take: (asked: Asked) => void): Command {
  const program = new Command(COMMAND)
    .description(
      'Deterministic simulation testing for protocols and Node services. Runs a system on a virtual clock,\n' +
        'injects faults, and checks every property after every event. The same seed gives the same run.',
    )
    .usage('[options] | COMMAND [FILE]')
    .version(version, '-V, --version', 'print the version')
    .helpOption('-h, --help', 'print this help')
    .helpCommand(false)
    .argument('[word...]')
    .configureHelp({ visibleArguments: () => [], styleTitle: bold, subcommandTerm: nameAndArguments })
    .addHelpText('after', `\n${EXAMPLES}`);
  for (const option of runOptions()) program.addOption(option);
  refuseRepeated(program);
  program.action((words: string[]) => {
    const raw = program.opts<RawOptions>();
    // What the options ask for may be named, too.
    const [word] = words[0] === 'campaign' ? words.slice(1) : words;
    if (word !== undefined) throw unknownWord(word);
    const request = runOrCampaign(raw);
    if (words.length > 0 && request.command !== 'campaign')
      throw new CommandError('usage', 'campaign needs --seeds, such as 1..1000, or --for, such as 10m');
    take({ request, action: request.command === 'run' ? RUN : CAMPAIGN });
  });

  for (const subcommand of SUBCOMMANDS) add(subcommand, program, take);
  return program;
}

function add(subcommand: Subcommand, program: Command, take: (asked: Asked) => void): void {
  const { name, about, words = [], options = [], accepts, help } = subcommand;
  const command = program
    .command(name)
    .description(about)
    .helpOption('-h, --help', 'print this help')
    .configureHelp({ styleTitle: bold });
  for (const word of words) command.argument(...word);
  for (const option of options) command.option(...option);
  if (help !== undefined) command.addHelpText('after', `\n${help}`);
  refuseRepeated(command);
  command.action(() => {
    refuseOthers(name, program, accepts);
    const raw = program.opts<RawOptions>();
    const asked = subcommand.read({ words: command.args, own: command.opts(), raw });
    take({ request: { command: name, ...asked, ...showOf(raw) }, action: subcommand });
  });
}

/** How the help lists a command. */
function nameAndArguments(command: Command): string {
  const named = command.registeredArguments.map((each) =>
    each.required ? `<${each.name()}>` : `[${each.name()}]`,
  );
  return [command.name(), ...named].join(' ');
}

function bold(title: string): string {
  return `\u001b[1m${title}\u001b[22m`;
}
