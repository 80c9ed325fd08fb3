import type { Command } from 'commander';
import { closestMatch } from '../../sim/primitives/values/closest-match.ts';
import { CommandError } from '../../runner/host/command-error.ts';
import type { Subcommand } from '../subcommand.ts';
import { withoutPasswords } from '../../runner/backend/queue-address.ts';

/** Makes a command reject an option that is given twice, because it is unclear which value was meant. */
export function rejectRepeatedOptions(program: Command): void {
  for (const { long, parseArg } of program.options) {
    // An option with a parser collects its values.
    if (long === undefined || long === null || parseArg !== undefined) continue;
    let seen = false;
    program.on(`option:${long.replace(/^--/, '')}`, () => {
      if (seen) throw new CommandError('usage', `${long} is given twice`);
      seen = true;
    });
  }
}

/**
 * Rejects the options that a subcommand does not accept. Options are parsed wherever they appear, so the
 * parser does not do this itself.
 */
export function rejectOtherOptions(command: string, program: Command, allowed: readonly string[]): void {
  for (const option of program.options) {
    const name = option.attributeName();
    if (program.getOptionValueSource(name) === 'cli' && !allowed.includes(name)) {
      throw new CommandError('usage', `${option.long ?? name} cannot be used with ${command}`);
    }
  }
}

/** Returns the error for an unknown subcommand, with a suggestion. */
export function unknownCommandError(given: string, commands: readonly string[]): CommandError {
  const name = withoutPasswords(given);
  const option = /\.ya?ml$/i.test(name) ? '--scenario' : /\.[cm]?[jt]s$/i.test(name) ? '--system' : null;
  if (option !== null) {
    const hint = `a file needs its option: did you mean ${option} ${name}?`;
    return new CommandError('usage', `unknown command '${name}': ${hint}`);
  }
  const nearest = closestMatch(name, commands);
  const hint =
    nearest === null
      ? `commands are ${commands.join(', ')}; without one, options such as --seed 42 describe a run`
      : `did you mean ${nearest}?`;
  return new CommandError('usage', `unknown command '${name}': ${hint}`);
}

/** Rewrites one of Commander's error messages in Lockstep's style, without any password. */
export function rewriteParserError(
  message: string,
  argv: readonly string[],
  subcommands: readonly Subcommand[],
): string {
  return withoutPasswords(message)
    .replace(/^error: /, '')
    .replace(/\n\(Did you mean (.*)\?\)$/s, '; did you mean $1?')
    .replace(/^option '(.*?)' argument missing$/, 'the value is missing: $1')
    .replace(/^missing required argument '.*'$/, (missing) => {
      const command = subcommands.find(({ name }) => argv.includes(name));
      return command?.takes === undefined ? missing : `${command.name} takes ${command.takes}`;
    })
    .replace(/^too many arguments for '(.*?)'\. (.*)\.$/, 'too many arguments for $1: $2');
}
