import type { Seed } from '../sim/format/seed.ts';
import { COMMAND } from './command-name.ts';
import { printable } from './terminal/printable.ts';

export { MAX_SEED, parseSeed } from '../sim/format/seed.ts';
export type { Seed } from '../sim/format/seed.ts';

/** The seed in one line, with its control characters shown by their numbers. */
export function seedText(seed: Seed): string {
  return printable(String(seed)).replaceAll('\n', '\\u{a}');
}

/** The seed as options of the command line, quoted for a POSIX shell where it must be. */
export function seedArguments(seed: Seed): string {
  const text = String(seed);
  return text.startsWith('-') ? `--seed=${shellWord(text)}` : `--seed ${shellWord(text)}`;
}

/** A word as a POSIX shell reads it back, with control characters by their numbers. */
export function shellWord(text: string): string {
  if (/^[A-Za-z0-9_./:=@%+,-]+$/.test(text)) return text;
  if (!/[\p{Cc}\p{Cf}]/u.test(text)) return `'${text.replaceAll("'", `'\\''`)}'`;
  const escaped = text.replace(/[%\\']|[\p{Cc}\p{Cf}]/gu, (sign) => {
    const bytes = Array.from(
      new TextEncoder().encode(sign),
      (byte) => `\\${byte.toString(8).padStart(3, '0')}`,
    );
    return sign === '%' ? '%%' : bytes.join('');
  });
  return `"$(printf '${escaped}')"`;
}

/** The directory of a run's files below the output directory. */
export function runDirectory(scenario: string, seed: Seed): string {
  return `${fileNamePart(scenario)}-${fileNamePart(String(seed))}`;
}

/** A text as part of a file name: what a file name cannot hold everywhere is escaped as `%` and its UTF-8 bytes. */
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

/** File names may have 255 bytes; the scenario's name stands before the seed. */
const MAX_NAME_LENGTH = 100;

/** Distinguishes long names with a common beginning: 32 bits of FNV-1a. */
function fingerprint(text: string): string {
  let hash = 0x811c9dc5;
  for (let i = 0; i < text.length; i++) hash = Math.imul(hash ^ text.charCodeAt(i), 0x01000193);
  return (hash >>> 0).toString(16).padStart(8, '0');
}

/** The command that replays a trace, with the known bug in the code that it was written with. */
export function replayCommand(trace: string, mutant: string | undefined): string {
  return `${COMMAND} replay ${shellWord(trace)}${bugOption(mutant)}`;
}

/** The command that names the event with which the failure of a trace became likely. */
export function decisionCommand(trace: string, mutant: string | undefined): string {
  return `${COMMAND} why ${shellWord(trace)}${bugOption(mutant)}`;
}

/** The command that shows on a page where the failure of a trace was decided. */
export function whyCommand(trace: string, mutant: string | undefined): string {
  return `${COMMAND} why ${shellWord(trace)} --report${bugOption(mutant)}`;
}

function bugOption(mutant: string | undefined): string {
  return mutant === undefined ? '' : ` --mutant ${mutant}`;
}
