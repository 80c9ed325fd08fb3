import { readRequest } from '../arguments/read-request.ts';
import type { ParsedArguments, ParserOptions } from '../arguments/read-request.ts';
import { loadSubcommands } from '../arguments/subcommands.ts';
import { EXTENSIONS } from '../extension-list.ts';

const subcommands = await loadSubcommands(['--help'], EXTENSIONS);

/** All subcommands, in the order of the help. */
export const SUBCOMMANDS = subcommands.loaded;

/** Parses the command's arguments, with all subcommands loaded. */
export function readArguments(
  argv: readonly string[],
  options: Omit<ParserOptions, 'subcommands'>,
): ParsedArguments {
  return readRequest(argv, { ...options, subcommands });
}
