import { readFileSync, readdirSync, statSync } from 'node:fs';
import { basename, join } from 'node:path';
import { getEnvironmentData, setEnvironmentData } from 'node:worker_threads';
import { isWithin } from './project-layout.ts';

/** Where Lockstep writes by default, in any folder. */
const DEFAULT_OUTPUT = /[/\\](?:reports[/\\]out|node_modules[/\\]\.cache[/\\]lockstep)(?:[/\\]|$)/;

/** The threads of a campaign inherit it. */
const OUTPUT_KEY = 'lockstep-output';

/** Names the real files and folders that the current command writes. */
export function setOutputPaths(paths: readonly string[]): void {
  setEnvironmentData(OUTPUT_KEY, paths);
}

/**
 * Whether Lockstep has written a real file or folder that exists. Programs do not see it, or a run would depend on the runs before it.
 * `programFolder` stays visible even if the output goes there.
 */
export function isLockstepOutput(path: string, programFolder: string): boolean {
  if (isWithin(programFolder, path)) return false;
  const named = (getEnvironmentData(OUTPUT_KEY) ?? []) as readonly string[];
  if (DEFAULT_OUTPUT.test(path.replace(programFolder, ''))) return true;
  if (named.some((each) => isWithin(path, each) && !isWithin(programFolder, each))) return true;
  if (path.includes('node_modules') || !statSync(path).isDirectory()) return false;
  const entries = readdirSync(path, { withFileTypes: true });
  // An earlier command may have had another `--out`.
  if (entries.some((entry) => entry.name === 'trace.jsonl' && entry.isFile()))
    return /^[^\n]*"lockstep":/.test(readFileSync(join(path, 'trace.jsonl'), 'latin1'));
  if (entries.length === 0) return basename(path) === 'reports';
  return entries.every(
    (entry) => !entry.isSymbolicLink() && isLockstepOutput(join(path, entry.name), programFolder),
  );
}
