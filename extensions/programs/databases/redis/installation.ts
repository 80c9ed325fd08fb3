import { existsSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { ProgramError } from '../../../../platform/programs/program-error.ts';

const SERVERS = ['redis-server', 'valkey-server'];

/**
 * Returns the path of the installed Redis or Valkey server.
 *
 * @throws {ProgramError} with installation instructions if there is none
 */
export function findRedisServer(
  machine: { readonly platform: string; readonly arch: string } = process,
  folders: readonly string[] = (process.env['PATH'] ?? '').split(delimiter),
): string {
  const { platform, arch } = machine;
  if (platform !== 'linux' || !['x64', 'arm64'].includes(arch)) {
    throw new ProgramError(
      `redis() needs Linux on x64 or arm64, and this is ${platform} on ${arch}. Run Lockstep in a container there: docker run -it -v "$PWD:/app" -w /app node:22 bash, then apt-get update && apt-get install -y redis-server`,
      null,
    );
  }
  const found = SERVERS.flatMap((name) => folders.map((folder) => join(folder, name))).find(existsSync);
  if (found !== undefined) return found;
  throw new ProgramError(
    'redis() needs a Redis or Valkey server on this machine, and none is installed. Debian, Ubuntu and their containers, also in CI: apt-get update && apt-get install -y redis-server. Fedora: dnf install valkey. Lockstep starts the server itself: it need not be running',
    null,
  );
}
