import type { TraceText } from '../../../sim/index.ts';
import { ednOperations } from './edn-operations.ts';
import type { Excerpt } from './history-fault.ts';
import { HistoryFault, placeOfContent } from './history-fault.ts';
import type { HistoryLine } from './history-line.ts';
import { cutShort } from './history-line.ts';
import { jsonLine } from './json-line.ts';
import { isLogged, logLine } from './log-line.ts';

/** How the events of a history are read. */
export interface HistoryFormat {
  /** The events from a line on, one after the other; null after a line without one. */
  readonly events: (text: TraceText, firstLine: number) => Generator<HistoryLine | null>;
  /** What a `get` answers where there is nothing. */
  readonly nothing: '' | null;
}

const JSON_LINES: HistoryFormat = { events: lineByLine(jsonLine), nothing: null };
/** Key-value stores in EDN are those that Porcupine's tests have, which answer an empty text. */
const EDN: HistoryFormat = { events: ednOperations, nothing: '' };
const LOG: HistoryFormat = { events: lineByLine(logLine), nothing: '' };

function lineByLine(read: (line: Excerpt) => HistoryLine | null): HistoryFormat['events'] {
  return function* (text, firstLine) {
    for (let index = firstLine; index < text.lineCount; index += 1)
      yield read({ text: text.line(index), line: index + 1, column: 1 });
  };
}

/** A log begins with other things than operations. */
const LOG_LINES = 10_000;

/** Formats that are not read, by the beginning of their first line, and what turns them into one that is. */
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
 * The format of a history, by its first line, or by the first that tells of an operation. `firstLine`: see {@link firstLineOf}.
 *
 * @throws {HistoryFault} for a format that is not read
 */
export function formatOf(text: TraceText, firstLine: number): HistoryFormat {
  const first = text.line(firstLine);
  const content = first.trim();
  const place = placeOfContent({ text: first, line: firstLine + 1, column: 1 });
  if (EDN_BEGINNING.test(beginningOf(text, firstLine))) return EDN;
  const other = OTHERS.find(([pattern]) => pattern.test(content));
  if (other !== undefined) {
    const [, name, conversion] = other;
    const expected = `one operation on each line, in JSON or EDN: convert it, as with ${conversion}`;
    throw new HistoryFault(place, name, expected);
  }
  if (content === '' || /^([{["]|(-?\d[\w.+-]*|true|false|null)$)/.test(content)) {
    if (!isLogged(first)) return JSON_LINES;
  }
  for (let index = firstLine; index < Math.min(text.lineCount, firstLine + LOG_LINES); index += 1) {
    if (isLogged(text.line(index))) return LOG;
  }
  const expected =
    'a history: JSON Lines such as {"process":0,"type":"invoke","f":"read"}, the history.edn of Jepsen or Maelstrom, or a log that Porcupine reads';
  throw new HistoryFault(place, cutShort(JSON.stringify(content)), expected);
}

/** An operation as EDN has it, in any brackets and behind any tags and what `#_` leaves out; or an empty list. */
const EDN_BEGINNING = /^[[(\s,]*(#_|(#[\w.:]+\s*)?\{[\s,]*(:|#_|\})|[\])]$)/;

/** The first of what stands in the file, without comments. What a format looks like shows in its first few signs. */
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

/** The first line that is neither empty nor a comment of EDN, counted from 0; the last if there is none. */
export function firstLineOf(text: TraceText): number {
  let index = 0;
  while (index < text.lineCount - 1 && isBlank(text.line(index))) index += 1;
  return index;
}

/** An empty line, or a comment of EDN. */
function isBlank(text: string): boolean {
  return /^\s*(;|$)/.test(text);
}
