import { ednValue } from './edn-operations.ts';
import type { Excerpt } from './history-fault.ts';
import type { Notation } from './history-line.ts';
import { HistoryLine } from './history-line.ts';

/** `INFO  jepsen.util - 3  :invoke  :write  4`: process, type, function and value. What is before them depends on the version. */
const OPERATION = /^(?:.*\s)?(\d+|:nemesis)\s+:(invoke|ok|fail|info)\s+:([^\s]+)(?:\s+(.*))?$/;

/** The columns have no names, so a fault stands at the beginning of its line. */
const LOG_NOTATION: Notation = { name: (field) => `the ${field}`, before: () => /$^/ };

/** Whether a line of a log tells of an operation. */
export function isLogged(text: string): boolean {
  return OPERATION.test(text);
}

/** An operation in the log of a test of Jepsen's, as Porcupine reads it; null if the line tells of something else. */
export function logLine(line: Excerpt): HistoryLine | null {
  const match = OPERATION.exec(line.text);
  if (match === null) return null;
  const [, process = '', type, f, value = ''] = match;
  const name = process === ':nemesis' ? 'nemesis' : Number(process);
  return new HistoryLine({ process: name, type, f, value: ednValue(value) }, line, LOG_NOTATION);
}
