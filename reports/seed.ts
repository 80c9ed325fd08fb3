import type { Seed } from '../sim/format/seed.ts';
import { COMMAND } from './command-name.ts';
import { shellQuote } from './shell.ts';
import { printable } from './terminal/printable.ts';

export { MAX_SEED, parseSeed } from '../sim/format/seed.ts';
export type { Seed } from '../sim/format/seed.ts';

/** Formats a seed as one line, with control characters shown as code points. */
export function seedText(seed: Seed): string {
  return printable(String(seed)).replaceAll('\n', '\\u{a}');
}

/** Formats a seed as a `--seed` option, quoted for the shell if necessary. */
export function seedArguments(seed: Seed): string {
  const text = String(seed);
  return text.startsWith('-') ? `--seed=${shellQuote(text)}` : `--seed ${shellQuote(text)}`;
}

/** The directory of a run's files below the output directory. */
export function runDirectory(scenario: string, seed: Seed): string {
  return `${fileNamePart(scenario)}-${fileNamePart(String(seed))}`;
}

/** Makes a text safe as part of a file name, by percent-encoding the UTF-8 bytes of unportable characters. */
function fileNamePart(text: string): string {
  const escaped = Array.from(new TextEncoder().encode(text), (byte) => {
    const character = String.fromCharCode(byte);
    return /[A-Za-z0-9._-]/.test(character)
      ? character
      : `%${byte.toString(16).toUpperCase().padStart(2, '0')}`;
  }).join('');
  return escaped.length <= MAX_NAME_LENGTH
    ? escaped
    : `${escaped.slice(0, MAX_NAME_LENGTH)}~${fingerprint(escaped)}`;
}

/**
 * The maximum length of each part of a directory name. File names may have 255 bytes, and hold both the
 * scenario's name and the seed.
 */
const MAX_NAME_LENGTH = 100;

/** Distinguishes long names with a common beginning: 32 bits of FNV-1a. */
function fingerprint(text: string): string {
  let hash = 0x811c9dc5;
  for (let i = 0; i < text.length; i++) hash = Math.imul(hash ^ text.charCodeAt(i), 0x01000193);
  return (hash >>> 0).toString(16).padStart(8, '0');
}

/** Returns the command that replays a trace, including the known bug with which it was recorded. */
export function replayCommand(trace: string, mutant: string | undefined): string {
  return `${COMMAND} replay ${shellQuote(trace)}${bugOption(mutant)}`;
}

/** Returns the `why` command, which finds the event that made a trace's failure likely. */
export function decisionCommand(trace: string, mutant: string | undefined): string {
  return `${COMMAND} why ${shellQuote(trace)}${bugOption(mutant)}`;
}

/** Returns the `why --report` command, which also shows the decisive event in an HTML report. */
export function whyCommand(trace: string, mutant: string | undefined): string {
  return `${COMMAND} why ${shellQuote(trace)} --report${bugOption(mutant)}`;
}

function bugOption(mutant: string | undefined): string {
  return mutant === undefined ? '' : ` --mutant ${mutant}`;
}
