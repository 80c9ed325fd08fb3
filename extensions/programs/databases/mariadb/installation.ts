import { existsSync, realpathSync } from 'node:fs';
import { delimiter, dirname, join } from 'node:path';
import { ProgramError } from '../../../../platform/programs/program-error.ts';

/**
 * Possible paths of the SQL file that creates the system tables, relative to the parent of the server's
 * folder.
 */
const SYSTEM_TABLES = ['mariadb', 'mysql', '.'].flatMap((folder) =>
  ['mariadb', 'mysql'].map((name) => `share/${folder}/${name}_system_tables.sql`),
);

/** The paths of the MariaDB server executable and of the SQL file that creates its system tables. */
export interface Installation {
  readonly server: string;
  readonly systemTables: string;
}

/**
 * Finds MariaDB in `PATH` or in the usual package locations.
 *
 * @throws {ProgramError} with installation instructions if there is none
 */
export function findInstallation(
  { platform, arch }: { readonly platform: string; readonly arch: string } = process,
  folders: readonly string[] = [...(process.env['PATH'] ?? '').split(delimiter), '/usr/sbin', '/usr/libexec'],
): Installation {
  if (platform !== 'linux' || !['x64', 'arm64'].includes(arch)) {
    throw new ProgramError(
      `mariadb() needs Linux on x64 or arm64, and this is ${platform} on ${arch}. Run Lockstep in a container there: docker run -it -v "$PWD:/app" -w /app node:22 bash, then apt-get update && apt-get install -y mariadb-server-core`,
      null,
    );
  }
  for (const found of folders.map((folder) => join(folder, 'mariadbd')).filter(existsSync)) {
    const server = realpathSync(found);
    const systemTables = SYSTEM_TABLES.map((file) => join(dirname(server), '..', file)).find(existsSync);
    if (systemTables !== undefined) return { server, systemTables };
  }
  throw new ProgramError(
    'mariadb() needs a MariaDB server on this machine, and none is installed. Debian, Ubuntu and their containers, also in CI: apt-get update && apt-get install -y mariadb-server-core. Lockstep starts the server itself: it need not be running',
    null,
  );
}
