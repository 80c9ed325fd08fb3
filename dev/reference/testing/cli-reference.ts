import { withActualCommand } from '../../../reports/index.ts';
import { SUBCOMMANDS, readArguments } from '../../../cli/testing/read-arguments.ts';
import { GENERATED } from './generated.ts';

/** `docs/reference/cli.md`: the help of the command and of each subcommand, as Markdown. */
export function cliReference(): string {
  const blocks = [
    GENERATED,
    '# Command-line reference',
    'This page has the `--help` of every command. In a checkout of Lockstep, write `npm run sim --` instead of `npx lockstep`. See also the [exit codes](../results.md#exit-codes) and the [environment variables of tests](../guides/ci.md#set-seeds-and-runs-from-the-environment).',
    [
      '- [no command](#runs-and-campaigns): one run, or a campaign',
      ...SUBCOMMANDS.map(({ name, term = name, about }) => `- [${term}](#${name}): ${about}`),
    ].join('\n'),
    '## Overview',
    helpOf([]),
    '## Runs and campaigns',
    helpOf(['run']),
    ...SUBCOMMANDS.flatMap(({ name }) => [`## ${name}`, helpOf([name])]),
  ];
  return `${blocks.join('\n\n')}\n`;
}

function helpOf(command: readonly string[]): string {
  const reading = readArguments(['help', ...command], { version: '', colours: false });
  if (reading.kind !== 'help') throw new Error(`${command.join(' ')} has no help`);
  return `\`\`\`text\n${withActualCommand(reading.text, 'npx lockstep').trimEnd()}\n\`\`\``;
}
