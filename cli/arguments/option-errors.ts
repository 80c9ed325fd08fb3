import type { Command } from 'commander';
import { nearestWord } from '../../sim/format/yaml/nearest-word.ts';
import { CommandError } from '../../runner/host/command-error.ts';
import { SUBCOMMANDS } from './subcommands.ts';
import { withoutPasswords } from '../../runner/backend/queue-address.ts';

/** A repeated option is a slip: it is unclear which of the two was meant. */
export function refuseRepeated(program: Command): void {
  for (const { long } of program.options) {
    if (long === undefined || long === null) continue;
    let seen = false;
    program.on(`option:${long.replace(/^--/, '')}`, () => {
      if (seen) throw new CommandError('usage', `${long} is given twice`);
      seen = true;
    });
  }
}

/** Options are read wherever they stand; a subcommand refuses those that mean nothing to it. */
export function refuseOthers(command: string, program: Command, allowed: readonly string[]): void {
  for (const option of program.options) {
    const name = option.attributeName();
    if (program.getOptionValueSource(name) === 'cli' && !allowed.includes(name)) {
      throw new CommandError('usage', `${option.long ?? name} cannot be used with ${command}`);
    }
  }
}

/** What to say of a word that is no command. */
export function unknownWord(given: string): CommandError {
  const word = withoutPasswords(given);
  const option = /\.ya?ml$/i.test(word) ? '--scenario' : /\.[cm]?[jt]s$/i.test(word) ? '--system' : null;
  if (option !== null) {
    const hint = `a file needs its option: did you mean ${option} ${word}?`;
    return new CommandError('usage', `unknown command '${word}': ${hint}`);
  }
  const commands = SUBCOMMANDS.map(({ name }) => name);
  const nearest = nearestWord(word, commands);
  const hint =
    nearest === null
      ? `commands are ${commands.join(', ')}; without one, options such as --seed 42 describe a run`
      : `did you mean ${nearest}?`;
  return new CommandError('usage', `unknown command '${word}': ${hint}`);
}

/** Commander's message as a sentence of our own kind. */
export function sentence(message: string, argv: readonly string[]): string {
  return withoutPasswords(message)
    .replace(/^error: /, '')
    .replace(/\n\(Did you mean (.*)\?\)$/s, '; did you mean $1?')
    .replace(/^option '(.*?)' argument missing$/, 'the value is missing: $1')
    .replace(/^missing required argument '.*'$/, (missing) => {
      const command = SUBCOMMANDS.find(({ name }) => argv.includes(name));
      return command?.takes === undefined ? missing : `${command.name} takes ${command.takes}`;
    })
    .replace(/^too many arguments for '(.*?)'\. (.*)\.$/, 'too many arguments for $1: $2');
}
