import { ednValue } from './edn-operations.ts';
import { expectShallow } from './nesting.ts';
import type { Excerpt } from './history-syntax-error.ts';
import type { Notation } from './history-line.ts';
import { HistoryLine } from './history-line.ts';

/**
 * Matches an operation in a Jepsen log, such as `INFO jepsen.util - 3 :invoke :write 4`: process, type,
 * function and value. The prefix depends on the version.
 */
const OPERATION = /^(?:.*\s)?(\d+|:nemesis)\s+:(invoke|ok|fail|info)\s+:([^\s]+)(?:\s+(.*))?$/;

/** The columns of a log have no names, so an error is reported at the beginning of its line. */
const LOG_NOTATION: Notation = { name: (field) => `the ${field}`, before: () => /$^/ };

/** Whether a log line describes an operation. */
export function isLogged(text: string): boolean {
  return OPERATION.test(text);
}

/** Parses an operation from a Jepsen log as Porcupine reads it, or returns null for any other line. */
export function logLine(line: Excerpt): HistoryLine | null {
  const match = OPERATION.exec(line.text);
  if (match === null) return null;
  const [, process = '', type, f, value = ''] = match;
  expectShallow({ ...line, text: value });
  const name = process === ':nemesis' ? 'nemesis' : Number(process);
  return new HistoryLine({ process: name, type, f, value: ednValue(value) }, line, LOG_NOTATION);
}
