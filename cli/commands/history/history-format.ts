import type { TraceText } from '../../../sim/index.ts';
import { ednOperations } from './edn-operations.ts';
import type { Excerpt } from './history-syntax-error.ts';
import { HistorySyntaxError, positionOfContent } from './history-syntax-error.ts';
import type { HistoryLine } from './history-line.ts';
import { truncateForMessage } from './history-line.ts';
import { jsonLine } from './json-line.ts';
import { isLogged, logLine } from './log-line.ts';

/** The parser of one history file format. */
export interface HistoryFormat {
  /** Yields the events from a given line on, and null for a line without an event. */
  readonly events: (text: TraceText, firstLine: number) => Generator<HistoryLine | null>;
  /** The value that a `get` returns for a missing key in this format. */
  readonly missingValue: '' | null;
}

const JSON_LINES: HistoryFormat = { events: lineByLine(jsonLine), missingValue: null };
/**
 * The EDN format. Key-value histories in EDN come from Porcupine's tests, whose stores return an empty string
 * for a missing key.
 */
const EDN: HistoryFormat = { events: ednOperations, missingValue: '' };
const LOG: HistoryFormat = { events: lineByLine(logLine), missingValue: '' };

function lineByLine(read: (line: Excerpt) => HistoryLine | null): HistoryFormat['events'] {
  return function* (text, firstLine) {
    for (let index = firstLine; index < text.lineCount; index += 1)
      yield read({ text: text.line(index), line: index + 1, column: 1 });
  };
}

/** The number of lines that are searched for a first operation, because a log begins with other output. */
const LOG_LINES = 10_000;

/** The unsupported formats, each with a pattern for its first line and a command that converts it. */
const OTHERS: readonly (readonly [first: RegExp, name: string, conversion: string])[] = [
  [/^\[\s*(\{\s*"|\{?$)/, 'a JSON list', "jq -c '.[]' FILE"],
  [/^\{$/, 'a JSON object on several lines', 'jq -c . FILE'],
  [/^</, 'XML', 'xq -c PATH_OF_THE_OPERATIONS FILE'],
  [/^(---|- ?\{? ?\w+:|\w+:( |$))/, 'YAML', "yq -o json -I 0 '.[]' FILE"],
  [/^"?\w+"?( *, *"?\w+"?){2,}$/, 'CSV', 'mlr --icsv --ojsonl clean-whitespace FILE'],
  [/^"?\w+"?( *; *"?\w+"?){2,}$/, 'CSV with semicolons', "mlr --icsv --ifs ';' --ojsonl cat FILE"],
  [/^\w+(\t\w+){2,}$/, 'a table with tabs', 'mlr --itsv --ojsonl cat FILE'],
];

/**
 * Detects the format of a history from its first line, or from the first log line with an operation. For
 * `firstLine`, see {@link firstLineOf}.
 *
 * @throws {HistorySyntaxError} for an unsupported format
 */
export function formatOf(text: TraceText, firstLine: number): HistoryFormat {
  const first = text.line(firstLine);
  const content = first.trim();
  const place = positionOfContent({ text: first, line: firstLine + 1, column: 1 });
  if (EDN_BEGINNING.test(beginningOf(text, firstLine))) return EDN;
  const other = OTHERS.find(([pattern]) => pattern.test(content));
  if (other !== undefined) {
    const [, name, conversion] = other;
    const expected = `one operation on each line, in JSON or EDN: convert it, as with ${conversion}`;
    throw new HistorySyntaxError(place, name, expected);
  }
  if (content === '' || /^([{["]|(-?\d[\w.+-]*|true|false|null)$)/.test(content)) {
    if (!isLogged(first)) return JSON_LINES;
  }
  for (let index = firstLine; index < Math.min(text.lineCount, firstLine + LOG_LINES); index += 1) {
    if (isLogged(text.line(index))) return LOG;
  }
  const expected =
    'a history: JSON Lines such as {"process":0,"type":"invoke","f":"read"}, the history.edn of Jepsen or Maelstrom, or a log that Porcupine reads';
  throw new HistorySyntaxError(place, truncateForMessage(JSON.stringify(content)), expected);
}

/**
 * Matches the beginning of an EDN history: a map after any brackets, tags or discarded forms, or an empty
 * list.
 */
const EDN_BEGINNING = /^[[(\s,]*(#_|(#[\w.:]+\s*)?\{[\s,]*(:|#_|\})|[\])]$)/;

/** Returns the first 100 or so characters of a file without comments, which suffice to detect its format. */
function beginningOf(text: TraceText, firstLine: number): string {
  let beginning = '';
  for (let index = firstLine; index < text.lineCount && beginning.length < 100; index += 1)
    beginning = `${beginning} ${text
      .line(index)
      .replace(/^\s*;.*/, '')
      .trim()
      .slice(0, 100)}`.trim();
  return beginning;
}

/**
 * Returns the index of the first line that is neither empty nor an EDN comment, or of the last line if there
 * is none.
 */
export function firstLineOf(text: TraceText): number {
  let index = 0;
  while (index < text.lineCount - 1 && isBlank(text.line(index))) index += 1;
  return index;
}

/** Whether a line is empty or an EDN comment. */
function isBlank(text: string): boolean {
  return /^\s*(;|$)/.test(text);
}
