import { spawnSync } from 'node:child_process';
import { accessSync, chownSync, constants, cpSync, mkdirSync, writeFileSync } from 'node:fs';
import { delimiter, dirname, join } from 'node:path';
import { quote } from 'shell-quote';
import { ProgramError } from '../../../../../platform/programs/program-error.ts';
import { MACHINE_CLOCK } from '../clock/machine-clock.generated.ts';
import { SERVER_RUNTIME } from '../clock/server-runtime.generated.ts';
import { ServerSupervisor } from '../server-supervisor.ts';
import type { ServerKind } from '../server-supervisor.ts';
import { ServerProcess } from './server-process.ts';

/** The command and environment with which a kind of server is started in its data folder. */
export interface LaunchOptions {
  /** The name of the kind of server, which is used in the names of temporary folders. */
  readonly name: string;
  readonly executable: string;
  readonly args: readonly string[];
  readonly env?: Readonly<Record<string, string>>;
  readonly user?: ServerKind['user'];
  /** Whether the server's runs are reproducible only without address space randomization. */
  readonly needsFixedAddresses?: boolean;
}

/** The host name of a server, and the names of all nodes in order. */
export interface Placement {
  readonly host: string;
  readonly nodes: readonly string[];
}

const SYSTEM_FOLDERS = ['/usr/sbin', '/usr/local/sbin'];

/**
 * Returns the path of a server's executable. `caller`, such as `pgbouncer()`, and the sentence `howToInstall`
 * appear in error messages.
 *
 * @throws {ProgramError} if there is none, or it cannot be simulated on this platform
 */
export function findExecutable(name: string, caller: string, howToInstall: string): string {
  const { platform, arch, env } = process;
  if (platform !== 'linux' || !['x64', 'arm64'].includes(arch))
    throw new ProgramError(
      `${caller} needs Linux on x64 or arm64, and this is ${platform} on ${arch}. Run Lockstep in a Linux container. ${howToInstall}`,
      null,
    );
  const found = [...(env['PATH'] ?? '').split(delimiter), ...SYSTEM_FOLDERS]
    .map((folder) => join(folder, name))
    .find((path) => isExecutable(path));
  if (found !== undefined) return found;
  throw new ProgramError(
    `${caller} needs ${name} in PATH. ${howToInstall} Lockstep starts the server itself: it need not be running`,
    null,
  );
}

function isExecutable(path: string): boolean {
  try {
    accessSync(path, constants.X_OK);
    return true;
  } catch {
    return false;
  }
}

/**
 * Checks that address space randomization can be disabled.
 *
 * @throws {ProgramError} if it cannot
 */
function expectFixedAddresses(name: string): void {
  if (spawnSync('setarch', ['-R', 'true']).status === 0) return;
  throw new ProgramError(
    `the runs of ${name} repeat only without address space randomization, and 'setarch -R true' fails here. Install util-linux. In Docker, allow the personality system call: docker run --security-opt seccomp=unconfined`,
    null,
  );
}

/**
 * Creates the servers of one kind. Each runs in its data folder with relative paths, because the lengths of
 * absolute paths could affect its behaviour.
 */
export class Launcher {
  private readonly supervisor: ServerSupervisor;
  private serverCount = 0;

  constructor({ name, executable, args, env = {}, user = null, needsFixedAddresses = false }: LaunchOptions) {
    if (needsFixedAddresses) expectFixedAddresses(name);
    const variables = Object.entries({ TZ: 'UTC', LD_PRELOAD: '../preloaded0.so:../preloaded1.so', ...env });
    this.supervisor = new ServerSupervisor({
      name,
      programs: executable,
      user,
      libraries: [SERVER_RUNTIME, MACHINE_CLOCK],
      preloads: false,
      prepare: 'read -r host <"$name/hostname"',
      command: [
        needsFixedAddresses ? 'setarch -R' : '',
        'env -i -C "$name" LOCKSTEP_MACHINE="../$name.machine" LOCKSTEP_HOST="$host"',
        quote([...variables.map((pair) => pair.join('=')), executable, ...args]),
      ].join(' '),
    });
  }

  /** Creates a server without starting it. Its folder gets a copy of `source`, and `files`. */
  async createServer(
    { host, nodes }: Placement,
    files: Readonly<Record<string, string | Buffer>>,
    source?: string,
    prefix: 'template' | 'instance' = 'instance',
  ): Promise<ServerProcess> {
    this.serverCount += 1;
    const server = await ServerProcess.create(
      this.supervisor,
      prefix + String(this.serverCount).padStart(7, '0'),
    );
    const { folder } = server;
    const { user } = this.supervisor.kind;
    mkdirSync(folder);
    if (source !== undefined) cpSync(source, folder, { recursive: true });
    const hosts = nodes.map((node, at) => `10.0.0.${at + 1} ${node.replace(/\s/g, '_')}\n`).join('');
    for (const [name, text] of Object.entries({ ...files, hosts, hostname: `${host}\n` })) {
      mkdirSync(dirname(join(folder, name)), { recursive: true });
      writeFileSync(join(folder, name), text);
    }
    if (user !== null) chownSync(folder, user.uid, user.gid);
    return server;
  }
}
