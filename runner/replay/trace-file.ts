import { resolve } from 'node:path';
import { TraceError, atOnce, parseInSlices } from '../../sim/index.ts';
import type { Sliced } from '../../sim/index.ts';
import { CommandError } from '../host/command-error.ts';
import { MAX_LINES_BYTES, UnreadableFile, readInputFile } from '../files/input-file.ts';
import { linesOf } from '../files/input-lines.ts';
import { withSecrets } from './masked-trace.ts';
import type { StoredTrace } from './masked-trace.ts';
import { variablesNamedIn } from '../../platform/secrets/markers.ts';

/**
 * Reads a trace from its file.
 *
 * @throws {CommandError} of kind `trace`, with line and column if the file is there
 */
export function readTrace(path: string, directory: string): StoredTrace {
  return atOnce(traceInSlices(path, directory));
}

/** Reads a trace like {@link readTrace}, but in slices, so that the caller can yield in between. */
export function* traceInSlices(path: string, directory: string): Sliced<StoredTrace> {
  let bytes: Buffer;
  try {
    bytes = readInputFile(resolve(directory, path), MAX_LINES_BYTES);
  } catch (error) {
    if (!(error instanceof UnreadableFile)) throw error;
    const position = { file: path };
    throw new CommandError('trace', `cannot read the trace: ${error.message}`, { position });
  }
  try {
    const trace = yield* parseInSlices(linesOf(bytes));
    const secrets = variablesNamedIn(bytes);
    return secrets.length === 0 ? trace : withSecrets(trace, secrets);
  } catch (error) {
    throw error instanceof TraceError ? errorIn(path, error) : error;
  }
}

/** Returns the command's error for a mistake in the file of a trace. */
export function errorIn(file: string, { line, column, expected, found }: TraceError): CommandError {
  return new CommandError('trace', `found ${found}, expected ${expected}`, {
    position: { file, line, column },
  });
}
