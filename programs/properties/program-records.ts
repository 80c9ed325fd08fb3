import type { NodeIndex, ProcessTypes, ProgramRecord, RunObserver } from '../../sim/index.ts';
import { readableLine } from '../runtime/labels/log-lines.ts';
import type { LogNote } from '../runtime/labels/log-lines.ts';
import type { EndNote, StartNote } from '../runtime/termination.ts';
import { LogTail } from './log-tail.ts';

type Mutable<T> = { -readonly [K in keyof T]: T[K] };
type LastError = NonNullable<ProgramRecord['lastError']>;

/**
 * Records how often each program starts and exits, and why. A program that keeps exiting may violate no
 * property, so the report must show it.
 */
export function programRecords(): RunObserver<ProcessTypes> {
  const records = new Map<NodeIndex, Mutable<ProgramRecord>>();
  /**
   * The last error that each program has logged since it started. Many programs exit right after logging one.
   */
  const logged = new Map<NodeIndex, string>();
  /** For each node name, the number of exits with an uncaught error, and the last such error. */
  const uncaught = new Map<string, { readonly times: number; readonly error: LastError }>();
  const tail = new LogTail();
  return {
    watches: [
      (view) => {
        const recordStart = (node: NodeIndex): void => {
          const record = records.get(node) ?? { node: view.name(node), starts: 0, ends: 0, lastError: null };
          record.starts += 1;
          records.set(node, record);
          logged.delete(node);
        };
        return {
          parts: [tail],
          onStart: recordStart,
          onNote(node, observed) {
            const note = observed as LogNote | EndNote | StartNote | null;
            if (note?.kind === 'start') recordStart(node);
            if (note?.kind === 'log' && note.level === 'error') logged.set(node, note.text);
            const record = records.get(node);
            if (note?.kind !== 'end' || record === undefined || note.signal !== null) return;
            record.ends += 1;
            const text = logged.get(node);
            if (note.error !== null) {
              record.lastError = note.error;
              uncaught.set(record.node, {
                times: (uncaught.get(record.node)?.times ?? 0) + 1,
                error: note.error,
              });
            } else if (note.exitCode !== 0)
              record.lastError = parseLoggedError(readableLine(text ?? `exit code ${note.exitCode}`));
          },
        };
      },
    ],
    findings({ violation, neverStarted }) {
      const programs = Array.from(records, ([node, record]) =>
        record.node === neverStarted ? { ...record, neverStarted: { log: tail.beforeExit(node) } } : record,
      );
      // The report of a crash already includes the error.
      const silent = violation?.property === 'no-crash' ? [] : programs;
      const findings = silent.flatMap(({ node, ends, lastError }) => {
        if (lastError === null) return [];
        const { times = 0, error = lastError } = uncaught.get(node) ?? {};
        const { message, place } = error;
        return [
          {
            kind: 'program-ended',
            subjects: [node],
            text: `${node} ${formatExits(ends, times)}: ${message}${place === null ? '' : ` (${place})`}`,
            // The count makes a campaign pick a run with an uncaught error as its example.
            ...(times > 0 && { times }),
          },
        ];
      });
      return {
        programs,
        ...(findings.length > 0 && { findings }),
      };
    },
  };
}

/** Describes a program's exits. Uncaught errors take precedence over deliberate exits. */
function formatExits(ends: number, uncaught: number): string {
  if (uncaught === 0) return ends === 1 ? 'exited with' : `exited ${ends} times, last with`;
  return uncaught === 1
    ? 'exited with an uncaught error'
    : `exited ${uncaught} times with an uncaught error, last`;
}

/** Extracts the first line and the first source location from a logged error. */
function parseLoggedError(text: string): LastError {
  const [message = ''] = text.split('\n', 1);
  const [, place = null] = /\n\s+at (?:.*\()?([^()\s]+:\d+:\d+)\)?/.exec(text) ?? [];
  return { message, place };
}
