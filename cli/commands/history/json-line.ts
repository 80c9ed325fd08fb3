import { findJsonSyntaxError } from '../../../sim/trace/json-syntax.ts';
import { isRecord } from '../../../sim/trace/line-reader.ts';
import type { Excerpt } from './history-fault.ts';
import { HistoryFault, placeIn, placeOfContent } from './history-fault.ts';
import type { Notation } from './history-line.ts';
import { HistoryLine, shown } from './history-line.ts';

const JSON_NOTATION: Notation = {
  name: (field) => `"${field}"`,
  before: (field) => new RegExp(`"${field}"\\s*:\\s*`),
};

/**
 * A line of JSON; null if it is empty.
 *
 * @throws {HistoryFault} if it is no JSON object
 */
export function jsonLine(line: Excerpt): HistoryLine | null {
  if (line.text.trim() === '') return null;
  const value = parsed(line);
  if (!isRecord(value)) throw new HistoryFault(placeOfContent(line), shown(value), 'a JSON object');
  return new HistoryLine(value, line, JSON_NOTATION);
}

function parsed(line: Excerpt): unknown {
  try {
    return JSON.parse(line.text) as unknown;
  } catch {
    const fault = findJsonSyntaxError(line.text);
    const place = placeIn(line, (fault?.column ?? 1) - 1);
    throw new HistoryFault(place, fault?.found ?? 'invalid JSON', fault?.expected ?? 'a JSON object');
  }
}
