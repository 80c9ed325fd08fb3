import { execFileSync } from 'node:child_process';
import { cpSync, mkdirSync, readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';

export const FOLDER = resolve('build/mysql2');

/** Copies programs of this folder into {@link FOLDER}, and installs the version of mysql2 from the compatibility table there. */
export function installClients(...names: readonly string[]): void {
  const file = join(import.meta.dirname, '../../../compatibility/package.json');
  const { dependencies } = JSON.parse(readFileSync(file, 'utf8')) as { dependencies: Record<string, string> };
  const mysql2 = `mysql2@${dependencies['mysql2'] ?? ''}`;
  mkdirSync(FOLDER, { recursive: true });
  for (const name of names) cpSync(join(import.meta.dirname, name), join(FOLDER, name));
  execFileSync('npm', ['install', '--prefix', FOLDER, '--ignore-scripts', '--no-audit', '--no-fund', mysql2]);
}
