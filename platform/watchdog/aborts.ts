import { writeSync } from 'node:fs';
import { getEnvironmentData, threadId } from 'node:worker_threads';

/** What the supervisor in `cli/supervise.mjs` tells a command, which it starts again each time that V8 aborts it. */
export interface Supervision {
  /** The file in which each thread has a slot for its seed and its step. The supervisor reads them after an abort. */
  readonly descriptor: number;
  readonly slotBytes: number;
  /** Absent until the first abort. */
  readonly aborted?: {
    /** The seeds that were running at the last abort. */
    readonly seeds: readonly string[];
    /** The steps that are known to abort. */
    readonly steps: readonly string[];
  };
}

/** Undefined if the process has no supervisor. */
export const supervision = getEnvironmentData('lockstep.supervision') as Supervision | undefined;

/** The exit code of a process that has aborted. */
const ABORT_CODE = 134;

const running = { seed: '', step: '' };

function record(change: Partial<typeof running>): void {
  if (supervision === undefined) return;
  const { descriptor, slotBytes } = supervision;
  const line = `\n${JSON.stringify(Object.assign(running, change))}\n`;
  const slot = Buffer.alloc(slotBytes);
  slot.write(line);
  try {
    writeSync(descriptor, slot, 0, slotBytes, threadId * slotBytes);
  } catch {
    // A full disk must not fail a run. An abort then lacks its seed.
  }
}

/** Records the seed that this thread runs, or that it runs none. */
export function recordSeed(seed: number | string | null): void {
  record({ seed: String(seed ?? '') });
}

/**
 * Records that a step of a program begins, and returns whether it is known to abort. Steps are only recorded after an
 * abort, because that is slow. `start` identifies the start of the program.
 */
export function enterStep(start: number, event: number): boolean {
  if (supervision?.aborted === undefined) return false;
  record({ step: `${start} ${event}` });
  return supervision.aborted.steps.includes(running.step);
}

/** Records that the step of {@link enterStep} has ended. */
export function leaveStep(): void {
  if (running.step !== '') record({ step: '' });
}

/**
 * Node ends only the thread whose heap is full. This ends a supervised process as V8 would, so that the supervisor finds
 * the step. It returns for any other error.
 */
export function abortIfOutOfMemory(error: NodeJS.ErrnoException): void {
  if (supervision === undefined || error.code !== 'ERR_WORKER_OUT_OF_MEMORY') return;
  writeSync(process.stderr.fd, `${error.message}\n`);
  process.exit(ABORT_CODE);
}
