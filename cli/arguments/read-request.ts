import { Command, CommanderError } from 'commander';
import { COMMAND } from '../../reports/command-name.ts';
import { CommandError } from '../../runner/host/command-error.ts';
import type { Action, Request, Subcommand } from '../subcommand.ts';
import { configureOverview, configureSubcommandHelp, writeHelp } from './help.ts';
import {
  rejectOtherOptions,
  rejectRepeatedOptions,
  rewriteParserError,
  unknownCommandError,
} from './option-errors.ts';
import { showOptionsOf } from '../options/raw-options.ts';
import type { RawOptions } from '../options/raw-options.ts';
import { repeatableOption, runOptions } from '../options/run-options.ts';
import { changeOf } from '../options/change.ts';
import { runOrCampaign } from '../options/run-or-campaign.ts';
import { comparisonOf } from '../options/comparison.ts';
import type { Subcommands } from './subcommands.ts';
import { afterAbort } from '../options/after-abort.ts';

/**
 * The result of parsing the arguments: a request to execute, or the help or version text. `json` says whether
 * that text is to be printed as JSON.
 */
export type ParsedArguments =
  | ({ readonly kind: 'request' } & ParsedRequest)
  | { readonly kind: 'help' | 'version'; readonly text: string; readonly json: boolean };

/** A parsed request, and a function that loads the action that executes it. */
interface ParsedRequest {
  readonly request: Request;
  readonly loadAction: () => Promise<Action>;
}

/** The functions that load the actions of the command without a subcommand. */
const ACTIONS = {
  run: async () => (await import('../commands/run/run-command.ts')).RUN,
  campaign: async () => (await import('../commands/campaign/campaign-command.ts')).CAMPAIGN,
  comparison: async () => (await import('../commands/campaign/comparison-command.ts')).COMPARISON,
  changed: async () => (await import('../commands/changed/changed-command.ts')).CHANGED,
};

/** The settings of the argument parser. */
export interface ParserOptions {
  readonly version: string;
  /** Whether help may be coloured. */
  readonly colours: boolean;
  /** The result of `loadSubcommands` for the arguments. */
  readonly subcommands: Subcommands;
}

/**
 * Parses the command's arguments.
 *
 * @throws {CommandError} of kind `usage`, with one sentence, if they are invalid
 */
export function readRequest(given: readonly string[], conditions: ParserOptions): ParsedArguments {
  const argv = conditions.subcommands.loaded.find(({ name }) => name === given[0])?.rewrite?.(given) ?? given;
  let text = '';
  const found: { parsed?: ParsedRequest } = {};
  const program = commandLine(conditions, (parsed) => {
    found.parsed = parsed;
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
    if (error.exitCode !== 0)
      throw new CommandError('usage', rewriteParserError(error.message, argv, conditions.subcommands.loaded));
    return {
      kind: error.code === 'commander.version' ? 'version' : 'help',
      text,
      json: argv.includes('--json'),
    };
  }
  // Only the command `help` ends without a request.
  if (found.parsed === undefined) return { kind: 'help', text, json: argv.includes('--json') };
  return { kind: 'request', ...found.parsed };
}

function commandLine(
  { version, subcommands }: ParserOptions,
  take: (parsed: ParsedRequest) => void,
): Command {
  const program = new Command(COMMAND)
    .usage('[options] | COMMAND [options]')
    .helpCommand(false)
    .argument('[word...]');
  configureOverview(program, subcommands.loaded);
  for (const option of runOptions()) program.addOption(option);
  program
    .optionsGroup('Other options:')
    .version(version, '-V, --version', 'print the version')
    .helpOption('-h, --help', 'print this help');
  rejectRepeatedOptions(program);
  program.action((args: string[]) => {
    if (args[0] === 'help') {
      writeHelp(program, args.slice(1));
      return;
    }
    const raw = program.opts<RawOptions>();
    // The word `campaign` is optional, because the options already imply it.
    const [first] = args[0] === 'campaign' ? args.slice(1) : args;
    if (first !== undefined) throw unknownCommandError(first, [...subcommands.tasks.keys()]);
    if (raw.changed !== undefined) {
      take({ request: changeOf(raw), loadAction: ACTIONS.changed });
      return;
    }
    if (raw.vary !== undefined) {
      take({ request: comparisonOf(raw), loadAction: ACTIONS.comparison });
      return;
    }
    const request = afterAbort(runOrCampaign(raw));
    if (args.length > 0 && request.command !== 'campaign')
      throw new CommandError('usage', 'campaign needs --seeds, such as 1..1000, or --for, such as 10m');
    take({ request, loadAction: ACTIONS[request.command] });
  });

  for (const subcommand of subcommands.loaded)
    addSubcommand(subcommand, subcommands.tasks.get(subcommand.name) ?? 'Commands:', program, take);
  return program;
}

function addSubcommand(
  subcommand: Subcommand,
  task: string,
  program: Command,
  take: (parsed: ParsedRequest) => void,
): void {
  const { name, about, positionals = [], options = [], repeatable = [], accepts } = subcommand;
  const command = program.command(name).description(about).helpGroup(task);
  for (const argument of positionals) command.argument(...argument);
  for (const option of options) command.option(...option);
  for (const option of repeatable) command.addOption(repeatableOption(...option));
  configureSubcommandHelp(command, subcommand, program);
  rejectRepeatedOptions(command);
  command.action(() => {
    rejectOtherOptions(name, program, accepts);
    const raw = program.opts<RawOptions>();
    const parsed = subcommand.read({
      positionals: command.args,
      own: command.opts(),
      repeated: command.opts(),
      raw,
    });
    take({
      request: { command: name, ...parsed, ...showOptionsOf(raw) },
      loadAction: () => Promise.resolve(subcommand),
    });
  });
}
