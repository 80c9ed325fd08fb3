import type { Sliced } from '../../primitives/values/sliced.ts';
import { atOnce } from '../../primitives/values/sliced.ts';
import type { TraceEvent } from '../../world/spec/run-spec.ts';
import { findJsonSyntaxError } from './json-syntax.ts';
import { fromPortable, isPlainText } from '../../primitives/values/portable-json.ts';
import type { Json } from '../../primitives/values/portable-json.ts';
import { TraceError } from './trace-error.ts';
import type { Trace, TraceText } from './trace-format.ts';
import { LineReader } from './line-reader.ts';
import { readFooter, readHeader } from './trace-frame.ts';
import { digestOfLine, traceLine } from '../../primitives/values/trace-line.ts';
import { isRecord } from '../../primitives/values/is-record.ts';

/**
 * Parses a trace. It does not check the events against the code; {@link replayTrace} does that.
 *
 * @throws {TraceError} if the text is not a trace, has another version, or is truncated
 */
export function parseTrace(source: string | TraceText): Trace {
  return atOnce(parseInSlices(source));
}

/** The number of lines that are parsed in one slice, which takes a few tens of milliseconds. */
const SLICE_LINES = 4_096;

/** Runs {@link parseTrace} in slices, so that the caller can do other work in between. */
export function* parseInSlices(source: string | TraceText): Sliced<Trace> {
  const text = typeof source === 'string' ? linesOf(source) : source;
  let lineCount = text.lineCount;
  // Ignore a final line break, and any empty lines after it.
  while (lineCount > 0 && text.line(lineCount - 1).trim() === '') lineCount -= 1;
  if (lineCount === 0) throw new TraceError(1, 1, 'the header of a trace', 'an empty file');
  const opening = readerOf(text.line(0), 1, 'the header of a trace, a JSON object');
  const header = readHeader(opening);
  const headerDigest = digestOfLine(traceLine(opening.fields));
  let malformed: TraceError | undefined;
  for (let at = 1; at < lineCount; at += 1) {
    if (at % SLICE_LINES === 0) yield;
    const last = at === lineCount - 1;
    const reader = readerOf(
      text.line(at),
      at + 1,
      last ? 'a whole line (was the file truncated?)' : 'a JSON object',
    );
    if (reader.has('verdict')) {
      if (!last) throw new TraceError(at + 2, 1, 'the end of the file after the footer', 'another line');
      const count = at - 1;
      const event = (index: number) => readerOf(text.line(index + 1), index + 2, '').fields as TraceEvent;
      const events = {
        count,
        at: (index: number) => (index < count ? event(index) : undefined),
        lineAt: (index: number) => (index < count ? text.line(index + 1) : undefined),
      };
      return { header, events, footer: readFooter(reader), headerDigest, ...(malformed && { malformed }) };
    }
    for (const name of ['n', 't']) reader.count(name);
    const kind = reader.text('e');
    malformed ??= errorInFields(reader, kind);
  }
  const expected = 'another event, or the footer with the verdict';
  throw new TraceError(lineCount + 1, 1, expected, 'the end of the file (was it truncated?)');
}

function linesOf(text: string): TraceText {
  const lines = text.split('\n');
  return { lineCount: lines.length, line: (index) => lines[index] ?? '' };
}

/** The fields without which an event of each kind cannot be shown. `fault` is an object, and the others are strings. */
const NEEDED_FIELDS = new Map<string, readonly string[]>([
  ['start', ['node', 'disk']],
  ['deliver', ['node', 'from']],
  ['timer', ['node', 'timer']],
  ...['request', 'durable', 'drop', 'resume'].map((kind) => [kind, ['node']] as const),
  ...['fault', 'fault-end', 'flap'].map((kind) => [kind, ['fault']] as const),
  ...['recovery', 'skipped'].map((kind) => [kind, []] as const),
]);

function errorInFields(reader: LineReader, kind: string): TraceError | undefined {
  try {
    for (const name of NEEDED_FIELDS.get(kind) ?? reader.fail('e', 'a kind of event'))
      if (name === 'fault') reader.record(name);
      else reader.text(name);
    const { effects = [] } = reader.fields;
    if (!Array.isArray(effects) || !effects.every(isRecord)) reader.fail('effects', 'a list of objects');
    return undefined;
  } catch (error) {
    return error as TraceError;
  }
}

function readerOf(line: string, number: number, what: string): LineReader {
  let json: Json;
  try {
    json = JSON.parse(line) as Json;
  } catch {
    const problem = findJsonSyntaxError(line);
    if (problem === null) throw new TraceError(number, 1, what, 'something that cannot be read');
    throw new TraceError(number, problem.column, `${what}: ${problem.expected}`, problem.found);
  }
  if (json === null || typeof json !== 'object' || Array.isArray(json)) {
    throw new TraceError(number, 1, what, line.slice(0, 20));
  }
  try {
    return new LineReader(line, number, isPlainText(line) ? json : fromPortable(json));
  } catch (error) {
    if (error instanceof TraceError) throw error;
    throw new TraceError(
      number,
      1,
      'values that a trace can hold',
      error instanceof Error ? error.message : '',
    );
  }
}
