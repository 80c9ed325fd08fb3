import type { NodeIndex, ProcessTypes, ProgramRecord, RunObserver } from '../../sim/index.ts';
import { readableLine } from '../runtime/labels/log-lines.ts';
import type { LogNote } from '../node/process/console.ts';
import type { EndNote, StartNote } from '../runtime/termination.ts';
import { LogTail } from './log-tail.ts';

type Changeable<T> = { -readonly [K in keyof T]: T[K] };

/** Keeps account of how often each program starts and ends, and why: one that never gets anywhere violates nothing. */
export function programRecords(): RunObserver<ProcessTypes> {
  const records = new Map<NodeIndex, Changeable<ProgramRecord>>();
  /** The last error that a program has logged since its start: many end themselves after it. */
  const logged = new Map<NodeIndex, string>();
  const tail = new LogTail();
  return {
    watches: [
      (view) => {
        const started = (node: NodeIndex): void => {
          const record = records.get(node) ?? { node: view.name(node), starts: 0, ends: 0, lastError: null };
          record.starts += 1;
          records.set(node, record);
          logged.delete(node);
        };
        return {
          parts: [tail],
          onStart: started,
          onNote(node, observed) {
            const note = observed as LogNote | EndNote | StartNote | null;
            if (note?.kind === 'start') started(node);
            if (note?.kind === 'log' && note.level === 'error') logged.set(node, note.text);
            const record = records.get(node);
            if (note?.kind !== 'end' || record === undefined || note.signal !== null) return;
            record.ends += 1;
            const text = logged.get(node);
            if (note.error !== null) record.lastError = note.error;
            else if (note.exitCode !== 0)
              record.lastError = errorIn(readableLine(text ?? `exit code ${note.exitCode}`));
          },
        };
      },
    ],
    findings({ violation, neverStarted }) {
      const programs = Array.from(records, ([node, record]) =>
        record.node === neverStarted ? { ...record, neverStarted: { log: tail.beforeExit(node) } } : record,
      );
      // The report of a crash says this itself.
      const silent = violation?.property === 'no-crash' ? [] : programs;
      const findings = silent.flatMap(({ node, ends, lastError }) => {
        if (lastError === null) return [];
        const { message, place } = lastError;
        const times = ends === 1 ? 'exited' : `exited ${ends} times, last`;
        return [
          {
            kind: 'program-ended',
            subjects: [node],
            text: `${node} ${times} with: ${message}${place === null ? '' : ` (${place})`}`,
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

/** The first line of what was logged, and the first place in a source file that it names. */
function errorIn(text: string): NonNullable<ProgramRecord['lastError']> {
  const [message = ''] = text.split('\n', 1);
  const [, place = null] = /\n\s+at (?:.*\()?([^()\s]+:\d+:\d+)\)?/.exec(text) ?? [];
  return { message, place };
}
