import { open } from 'node:fs/promises';
import { fromExactJson } from '../encoding/exact-json.ts';
import { RECORDING_VERSION } from './recorded-step.ts';
import type { RecordedStep } from './recorded-step.ts';

/** A step that was read from a recording, with its line number. */
export interface NumberedStep {
  /** The step's line number in the recording, starting at 1. */
  readonly line: number;
  readonly step: RecordedStep;
}

/** The error thrown when a file cannot be read as a recording. */
export class RecordingError extends Error {
  readonly line: number;

  constructor(message: string, line: number) {
    super(message);
    this.name = 'RecordingError';
    this.line = line;
  }
}

/**
 * Reads the steps of a recording. A line that was truncated by a crash is dropped, even if the controller was
 * restarted and appended more steps.
 *
 * @throws {RecordingError} if the file is damaged in any other way, or has a newer format
 */
export async function* readRecording(path: string): AsyncGenerator<NumberedStep> {
  let line = 0;
  /** The number of an unparsable line, which is acceptable only if a process start follows it. */
  let broken: number | null = null;
  for await (const text of linesOf(path)) {
    line += 1;
    const step = stepIn(text);
    if (line === 1 && step?.start === undefined) throw new RecordingError('it is not a recording', 1);
    if (step === null) {
      broken ??= line;
      continue;
    }
    if (broken !== null && step.start === undefined) throw new RecordingError('it is damaged', broken);
    if (step.start !== undefined && step.start.recording > RECORDING_VERSION) {
      const { recording: version } = step.start;
      const known = `this program reads versions up to ${RECORDING_VERSION}`;
      throw new RecordingError(`it has version ${version} of its format, and ${known}`, line);
    }
    broken = null;
    yield { line, step };
  }
}

/** Parses one line of a recording, or returns null if it is not a complete step. */
function stepIn(text: string): RecordedStep | null {
  try {
    const value = fromExactJson(text);
    return typeof value === 'object' && value !== null && 'did' in value ? (value as RecordedStep) : null;
  } catch {
    return null;
  }
}

/** Yields the lines of a file, which may be too large to fit in memory. */
async function* linesOf(path: string): AsyncGenerator<string> {
  let pieces: string[] = [];
  const file = await open(path);
  try {
    for await (const piece of file.createReadStream({ encoding: 'utf8' })) {
      const [first = '', ...others] = String(piece).split('\n');
      pieces.push(first);
      for (const next of others) {
        yield pieces.join('');
        pieces = [next];
      }
    }
  } finally {
    // A stream closes its file only later, and Windows cannot remove an open one.
    await file.close();
  }
  const last = pieces.join('');
  if (last !== '') yield last;
}
