import { existsSync, readFileSync, readdirSync, realpathSync } from 'node:fs';
import { delimiter, dirname, join } from 'node:path';
import { ProgramError } from '../../../../platform/programs/program-error.ts';

/** The folders in which distribution packages install each version of the server. */
const FOLDERS = [
  { folder: '/usr/lib/postgresql', rest: 'bin' }, // Debian, Ubuntu
  { folder: '/usr', rest: 'bin', prefix: 'pgsql-' }, // PostgreSQL's own packages for Fedora and Red Hat
  { folder: '/usr/libexec', rest: '', prefix: 'postgresql' }, // Alpine
];

const REQUIRED_PROGRAMS = ['initdb', 'postgres'];

/**
 * Returns the folder with the executables of the PostgreSQL server in `PATH`, or else of the newest installed
 * version.
 *
 * @throws {ProgramError} with installation instructions if there is none
 */
export function findServerFolder(
  machine: { readonly platform: string; readonly arch: string } = process,
  folders: readonly string[] = foldersOfServers(),
): string {
  const { platform, arch } = machine;
  if (platform !== 'linux' || !['x64', 'arm64'].includes(arch)) {
    throw new ProgramError(
      `postgres() needs Linux on x64 or arm64, and this is ${platform} on ${arch}. Run Lockstep in a container there: docker run -it -v "$PWD:/app" -w /app node:22 bash, then apt-get update && apt-get install -y postgresql`,
      null,
    );
  }
  const found = folders.find((folder) => REQUIRED_PROGRAMS.every((name) => existsSync(join(folder, name))));
  // Resolve symbolic links, because the folder with the links may lack `psql`.
  if (found !== undefined) return dirname(realpathSync(join(found, 'postgres')));
  throw new ProgramError(
    'postgres() needs a PostgreSQL server on this machine, and none is installed. Debian, Ubuntu and their containers, also in CI: apt-get update && apt-get install -y postgresql. Fedora: dnf install postgresql-server. Without root: install postgresql from conda-forge, and put its programs in PATH. Lockstep starts the server itself: it need not be running',
    null,
  );
}

function foldersOfServers(): readonly string[] {
  const installed = FOLDERS.flatMap(({ folder, rest, prefix = '' }) =>
    (existsSync(folder) ? readdirSync(folder) : [])
      .filter((name) => name.startsWith(prefix) && /^\d+$/.test(name.slice(prefix.length)))
      .map((name) => ({ version: Number(name.slice(prefix.length)), path: join(folder, name, rest) })),
  );
  const newest = installed.sort((one, other) => other.version - one.version).map(({ path }) => path);
  return [...(process.env['PATH'] ?? '').split(delimiter), ...newest];
}

/**
 * Returns the user to run the server as, because it refuses to run as root. Returns null if the current user
 * is not root.
 */
export function serverUser(): { readonly uid: number; readonly gid: number } | null {
  if (process.getuid?.() !== 0) return null;
  const users = readFileSync('/etc/passwd', 'utf8').split('\n');
  const line = ['postgres:', 'nobody:'].map((name) => users.find((user) => user.startsWith(name)));
  const [, , uid = '65534', gid = '65534'] = line.find((user) => user !== undefined)?.split(':') ?? [];
  return { uid: Number(uid), gid: Number(gid) };
}
