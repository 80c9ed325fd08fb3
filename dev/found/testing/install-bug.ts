import { execFileSync } from 'node:child_process';
import { cpSync, rmSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { FOUND } from './bugs.ts';
import type { FoundBug } from './bugs.ts';

/** Copies a bug's folder into `parent`, and installs its packages. Returns the copy, and the Node that it needs. */
export function installBug(bug: FoundBug, parent: string): { cwd: string; node: string } {
  const cwd = resolve(parent, bug.folder);
  rmSync(cwd, { recursive: true, force: true });
  cpSync(join(FOUND, bug.folder), cwd, { recursive: true });
  execFileSync('npm', ['ci', '--ignore-scripts', '--no-audit', '--no-fund'], { cwd, stdio: 'pipe' });
  return { cwd, node: nodeOf(bug.node) };
}

/** Returns the executable of a Node version. */
function nodeOf(version: number | undefined): string {
  if (version === undefined) return process.execPath;
  const script = `import('./.ci/node-version.mjs').then(({ nodeOf }) => console.log(nodeOf('${version}')))`;
  return execFileSync(process.execPath, ['-e', script], { encoding: 'utf8' }).trim();
}
