import { readFileSync, readdirSync, statSync } from 'node:fs';
import { basename, join } from 'node:path';
import { isWithin } from './project-layout.ts';
import { outputPaths } from '../../../../platform/programs/output-paths.ts';

/** Matches the folders to which Lockstep writes by default, wherever they are. */
const DEFAULT_OUTPUT = /[/\\](?:reports[/\\]out|node_modules[/\\]\.cache[/\\]lockstep)(?:[/\\]|$)/;

/**
 * Returns whether an existing real file or folder is Lockstep's own output. Programs must not see that, or a
 * run would depend on earlier runs. `programFolder` stays visible even if the output is written there.
 */
export function isLockstepOutput(path: string, programFolder: string): boolean {
  if (isWithin(programFolder, path)) return false;
  const named = outputPaths();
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
