import { stripVTControlCharacters } from 'node:util';

type Level = LogNote['level'];

/** Log levels by the names that loggers use. */
const LEVELS: Readonly<Record<string, Level>> = {
  fatal: 'error',
  error: 'error',
  warn: 'warn',
  warning: 'warn',
  info: 'info',
  debug: 'debug',
  trace: 'debug',
};

/** The levels of pino and bunyan, from 10 in steps of 10. */
const NUMERIC_LEVELS = ['trace', 'debug', 'info', 'warn', 'error', 'fatal'];

/** The level name in a JSON log line. A regular expression is faster than parsing every line. */
function levelNameOf(line: string): string | undefined {
  const [, number, name] = /"level":(?:(\d)\d|"(\w+)")/.exec(line) ?? [];
  return number === undefined ? name?.toLowerCase() : NUMERIC_LEVELS[Number(number) - 1];
}

/**
 * Splits one write into log entries with their levels. Loggers such as pino and winston write one JSON line per
 * entry, all to one stream, and some write several at once.
 */
export function splitLogEntries(text: string, streamLevel: Level): readonly (readonly [Level, string])[] {
  if (!text.startsWith('{"')) return [[streamLevel, text]];
  return text.split(/(?<=\})\n(?=\{")/).map((line) => [LEVELS[levelNameOf(line) ?? ''] ?? streamLevel, line]);
}

/** The fields that loggers have in common, by their usual names. */
interface Entry {
  readonly msg?: unknown;
  readonly message?: unknown;
  readonly stack?: unknown;
  readonly err?: unknown;
  readonly error?: unknown;
}

function parseEntry(line: string): Entry | null {
  try {
    return line.startsWith('{"') ? (JSON.parse(line) as Entry) : null;
  } catch {
    return null;
  }
}

/** A log line in readable form, without colours. For JSON, that is the level, the message, and the error with its stack. */
export function readableLine(logged: string): string {
  const line = stripVTControlCharacters(logged);
  const entry = parseEntry(line);
  const level = levelNameOf(line);
  const message = entry?.msg ?? entry?.message;
  if (entry === null || level === undefined || typeof message !== 'string') return line;
  const failure = entry.err ?? entry.error ?? { stack: entry.stack };
  const { stack, message: reason } = Object(failure) as Entry;
  const error = [failure, stack, reason].find((each) => typeof each === 'string');
  if (error === undefined) return `${level}: ${message}`;
  // Loggers repeat the error's message at the end of their own.
  const repeated = /^(?:\w+: )?(.*)/.exec(error)?.[1] ?? '';
  const own = message.endsWith(repeated) ? message.slice(0, message.length - repeated.length) : message;
  return [level, own.replace(/[:\s]+$/, ''), error].filter((part) => part !== '').join(': ');
}

/** A trace note that records a line of a program's log output. */
export interface LogNote {
  readonly kind: 'log';
  readonly level: 'debug' | 'info' | 'warn' | 'error';
  readonly text: string;
}
