import { readdirSync, statSync } from 'node:fs';
import { basename, join } from 'node:path';

/** Where Lockstep writes by default, in any folder. */
const DEFAULT_OUTPUT = /[/\\](?:reports[/\\]out|node_modules[/\\]\.cache)(?:[/\\]|$)/;

/** Whether Lockstep has written a real file or folder. Programs do not see it, or a run would depend on the runs before it. */
export function isLockstepOutput(path: string): boolean {
  if (DEFAULT_OUTPUT.test(path)) return true;
  if (basename(path) !== 'reports' || !statSync(path).isDirectory()) return false;
  return readdirSync(path).every((name) => isLockstepOutput(join(path, name)));
}
