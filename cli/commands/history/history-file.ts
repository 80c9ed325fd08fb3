import { resolve } from 'node:path';
import type { Sliced } from '../../../sim/index.ts';
import { CommandError } from '../../../runner/host/command-error.ts';
import { MAX_LINES_BYTES, UnreadableFile, readInputBytes, textIn } from '../../../runner/files/input-file.ts';
import { linesOf } from '../../../runner/files/input-lines.ts';
import { HistorySyntaxError } from './history-syntax-error.ts';
import { firstLineOf, formatOf } from './history-format.ts';
import type { HistoryRules } from './history-models.ts';
import { HistoryReader } from './history-reader.ts';

/** The number of events and lines that are read between two yields, which take hundredths of a second. */
const SLICE = 8_192;

/**
 * Reads a history file in slices, detecting its format from its beginning.
 *
 * @throws {CommandError} of kind `history`, with line and column if the file exists
 */
export function* historyInSlices(
  path: string,
  directory: string,
  rules: HistoryRules,
): Sliced<HistoryReader> {
  try {
    const bytes = readInputBytes(resolve(directory, path), MAX_LINES_BYTES);
    const packed = describeBinary(bytes);
    if (packed !== null) throw new UnreadableFile(packed);
    const text = linesOf(textIn(bytes, path));
    const firstLine = firstLineOf(text);
    const format = formatOf(text, firstLine);
    const reader = new HistoryReader(rules, format.missingValue);
    let taken = 0;
    for (const event of format.events(text, firstLine)) {
      if (event !== null) reader.take(event);
      taken += 1;
      if (taken % SLICE === 0) yield;
    }
    return reader;
  } catch (error) {
    if (error instanceof HistorySyntaxError) {
      throw new CommandError('history', error.message, { position: { file: path, ...error.position } });
    }
    if (error instanceof UnreadableFile) {
      throw new CommandError('history', `cannot read the history: ${error.message}`, {
        position: { file: path },
      });
    }
    throw error;
  }
}

/** The magic bytes of archives and binary formats, each with the way to get a text file from it. */
const PACKED: readonly (readonly [first: string, name: string, conversion: string])[] = [
  ['\x1f\x8b', 'a gzip archive', 'gunzip'],
  ['PK\x03\x04', 'a zip archive', 'unzip'],
  ['\x28\xb5\x2f\xfd', 'a zstd archive', 'unzstd'],
  ['\xfd7zXZ', 'an xz archive', 'unxz'],
  ['BZh', 'a bzip2 archive', 'bunzip2'],
  ['JEPSEN', "Jepsen's binary file", 'the history.edn next to it'],
];

/** Describes a binary file and how to convert it, or returns null for a text file. */
function describeBinary(bytes: Buffer): string | null {
  const start = bytes.toString('latin1', 0, 6);
  const packed = PACKED.find(([first]) => start.startsWith(first));
  return packed === undefined ? null : `it is ${packed[1]}: use ${packed[2]}`;
}
