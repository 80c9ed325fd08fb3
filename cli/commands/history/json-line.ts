import { findJsonSyntaxError } from '../../../sim/runs/trace/json-syntax.ts';
import type { Excerpt } from './history-syntax-error.ts';
import { HistorySyntaxError, positionIn, positionOfContent } from './history-syntax-error.ts';
import type { Notation } from './history-line.ts';
import { HistoryLine, formatValue } from './history-line.ts';
import { expectShallow } from './nesting.ts';
import { isRecord } from '../../../sim/primitives/values/is-record.ts';

const JSON_NOTATION: Notation = {
  name: (field) => `"${field}"`,
  before: (field) => new RegExp(`"${field}"\\s*:\\s*`),
};

/**
 * Parses one line of JSON Lines, or returns null if it is empty.
 *
 * @throws {HistorySyntaxError} if it is not a JSON object
 */
export function jsonLine(line: Excerpt): HistoryLine | null {
  if (line.text.trim() === '') return null;
  expectShallow(line);
  const value = parseJson(line);
  if (!isRecord(value))
    throw new HistorySyntaxError(positionOfContent(line), formatValue(value), 'a JSON object');
  return new HistoryLine(value, line, JSON_NOTATION);
}

function parseJson(line: Excerpt): unknown {
  try {
    return JSON.parse(line.text) as unknown;
  } catch {
    const fault = findJsonSyntaxError(line.text);
    const place = positionIn(line, (fault?.column ?? 1) - 1);
    throw new HistorySyntaxError(place, fault?.found ?? 'invalid JSON', fault?.expected ?? 'a JSON object');
  }
}
