import { createReadStream } from 'node:fs';
import { fromExactJson } from '../encoding/exact-json.ts';
import { RECORDING_VERSION } from './recorded-step.ts';
import type { RecordedStep } from './recorded-step.ts';

/** A step as a recording has it. */
export interface FoundStep {
  /** From 1. */
  readonly line: number;
  readonly step: RecordedStep;
}

/** Why a file cannot be read as a recording. */
export class RecordingError extends Error {
  readonly line: number;

  constructor(message: string, line: number) {
    super(message);
    this.name = 'RecordingError';
    this.line = line;
  }
}

/**
 * Reads the steps of a recording. What a crash has cut off at its end is dropped, also where the controller was started again
 * afterwards.
 *
 * @throws {RecordingError} if something else is wrong
 */
export async function* readRecording(path: string): AsyncGenerator<FoundStep> {
  let line = 0;
  /** A line that is no step: only a start may follow. */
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

/** Null: it is none, or not all of it. */
function stepIn(text: string): RecordedStep | null {
  try {
    const value = fromExactJson(text);
    return typeof value === 'object' && value !== null && 'did' in value ? (value as RecordedStep) : null;
  } catch {
    return null;
  }
}

/** The lines of a file, which may be longer than the memory. */
async function* linesOf(path: string): AsyncGenerator<string> {
  let pieces: string[] = [];
  for await (const piece of createReadStream(path, 'utf8')) {
    const [first = '', ...others] = String(piece).split('\n');
    pieces.push(first);
    for (const next of others) {
      yield pieces.join('');
      pieces = [next];
    }
  }
  const last = pieces.join('');
  if (last !== '') yield last;
}
