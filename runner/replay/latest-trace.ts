import { globSync, statSync } from 'node:fs';
import { resolve } from 'node:path';
import { joinPath } from '../../reports/paths.ts';
import { CommandError } from '../host/command-error.ts';
import { readTrace } from './trace-file.ts';

/**
 * Returns the path of the newest trace that a command or a gate has written below `out` for the scenario with this name.
 *
 * @param file the scenario's file, for the error
 * @throws {CommandError} of kind `trace` if there is none
 */
export function latestTraceOf(name: string, file: string, out: string, directory: string): string {
  const writtenAt = (path: string): number => statSync(resolve(directory, path)).mtimeMs;
  const found = globSync(`**/${name}-*/trace.jsonl`, { cwd: resolve(directory, out) })
    .map((path) => joinPath(out, path))
    .sort((a, b) => writtenAt(b) - writtenAt(a))
    .find((path) => readTrace(path, directory).header.scenario === name);
  if (found !== undefined) return found;
  throw new CommandError('trace', `${out} has no trace of the scenario ${name}`, {
    position: { file },
    notes: [
      'A failure leaves a trace, and so does any run with --trace. Run the file with --scenario first.',
    ],
  });
}
