import { execFileSync } from 'node:child_process';
import { cpSync, mkdirSync, readFileSync } from 'node:fs';
import { basename, join, resolve } from 'node:path';

/** The versions of the drivers that are not in the compatibility table. */
const OTHER_DRIVERS: Readonly<Record<string, string>> = { mariadb: '3.5.5' };

/** Returns the folder into which {@link installClients} copies the programs that use a driver. */
export function clientFolder(driver: string): string {
  return resolve('build', driver);
}

/** Installs a driver in the version of the compatibility table, and copies programs beside it. */
export function installClients(driver: string, ...programs: readonly string[]): void {
  const file = join(import.meta.dirname, '../../../compatibility/package.json');
  const { dependencies } = JSON.parse(readFileSync(file, 'utf8')) as { dependencies: Record<string, string> };
  const folder = clientFolder(driver);
  mkdirSync(folder, { recursive: true });
  for (const program of programs) cpSync(program, join(folder, basename(program)));
  const options = ['--prefix', folder, '--ignore-scripts', '--no-audit', '--no-fund'];
  execFileSync('npm', [
    'install',
    ...options,
    `${driver}@${dependencies[driver] ?? OTHER_DRIVERS[driver] ?? ''}`,
  ]);
}
