import { program } from './current.ts';
import { splitLogEntries } from './labels/log-lines.ts';
import type { LogNote } from './labels/log-lines.ts';

/** The log level of the console method that is currently writing. */
let current: LogNote['level'] | null = null;

/** Writes a line to the trace. */
export function log(level: LogNote['level'], text: string): void {
  const { kernel, sourceLocations } = program();
  program().lastLog = text;
  for (const [own, entry] of splitLogEntries(text, current ?? level))
    kernel.note({
      kind: 'log',
      level: own,
      text: sourceLocations?.mapLoggedStacks(entry) ?? entry,
    } satisfies LogNote);
}

/** Calls `write`, and logs any output that the program produces meanwhile with the log level `level`. */
export function writeAs(level: LogNote['level'], write: () => void): void {
  current = level;
  try {
    write();
  } finally {
    current = null;
  }
}
