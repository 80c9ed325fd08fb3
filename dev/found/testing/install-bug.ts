import { execFileSync } from 'node:child_process';
import { cpSync, rmSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { FOUND } from './bugs.ts';
import type { FoundBug } from './bugs.ts';

/** Copies a bug's folder into `parent`, and installs its packages. Returns the copy. */
export function installBug(bug: FoundBug, parent: string): string {
  const cwd = resolve(parent, bug.folder);
  rmSync(cwd, { recursive: true, force: true });
  cpSync(join(FOUND, bug.folder), cwd, { recursive: true });
  execFileSync('npm', ['ci', '--ignore-scripts', '--no-audit', '--no-fund'], { cwd, stdio: 'pipe' });
  return cwd;
}
