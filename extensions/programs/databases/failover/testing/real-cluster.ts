import { spawn } from 'node:child_process';
import type { ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { chownSync, mkdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { PrivateNetwork } from '../../../../live/testing/private-network.ts';
import { createServerFolder } from '../../shared/server-folder.ts';
import type { ServerUser } from '../../shared/server-folder.ts';

const TIMEOUT_MS = 90_000;

/** A process on a machine of a real cluster. */
export class RealProcess {
  private readonly child: ChildProcess;
  private output = '';

  constructor(child: ChildProcess) {
    this.child = child;
    for (const stream of [child.stdout, child.stderr])
      stream?.on('data', (data: Buffer) => (this.output += String(data)));
  }

  /** Resolves when the process has printed a match. */
  async prints(pattern: RegExp): Promise<void> {
    for (const deadline = performance.now() + TIMEOUT_MS; !pattern.test(this.output); await sleep(10))
      if (performance.now() > deadline)
        throw new Error(
          `${this.child.spawnargs.join(' ')} has not printed ${pattern}:\n${this.output.slice(-3000)}`,
        );
  }

  /** Resolves when the process has exited with code 0. */
  async succeeds(): Promise<void> {
    const [code] = (await once(this.child, 'close')) as [number | null];
    if (code !== 0) throw new Error(`${this.child.spawnargs.join(' ')} has failed:\n${this.output}`);
  }

  /** Sends a signal to the process, and resolves when it has exited. */
  async kill(signal: NodeJS.Signals = 'SIGKILL'): Promise<void> {
    if (this.child.exitCode === null && this.child.kill(signal)) await once(this.child, 'exit');
  }
}

/** Real processes on the machines of a private network, with their temporary files. */
export class RealCluster {
  readonly network: PrivateNetwork;
  private readonly user: ServerUser | null;
  private readonly folder: string;
  private readonly processes: RealProcess[] = [];

  /** `user` runs the servers, or is null for the current user. */
  constructor(network: PrivateNetwork, user: ServerUser | null) {
    this.network = network;
    this.user = user;
    this.folder = createServerFolder('lockstep-failover-', user);
    if (user !== null) chownSync(this.folder, user.uid, user.gid);
  }

  /** Creates the data folder of a machine. */
  folderOf(machine: string): string {
    const folder = join(this.folder, machine);
    mkdirSync(folder, { mode: 0o700 });
    if (this.user !== null) chownSync(folder, this.user.uid, this.user.gid);
    return folder;
  }

  /** Starts a server, or one of its tools, on a machine. */
  server(machine: string, ...argv: readonly string[]): RealProcess {
    const { user } = this;
    const asUser =
      user === null ? [] : ['setpriv', `--reuid=${user.uid}`, `--regid=${user.gid}`, '--clear-groups'];
    return this.start(machine, [...asUser, ...argv], this.folder);
  }

  /** Starts Node on a machine, in the folder `cwd`. */
  node(machine: string, cwd: string, ...args: readonly string[]): RealProcess {
    return this.start(machine, [process.execPath, ...args], cwd);
  }

  /** Ends all processes, and removes the network and the files. */
  async remove(): Promise<void> {
    await Promise.all(this.processes.map((each) => each.kill()));
    this.network.remove();
    rmSync(this.folder, { recursive: true, force: true, maxRetries: 10 });
  }

  private start(machine: string, argv: readonly string[], cwd: string): RealProcess {
    // Each of these commands replaces itself with the next, so the child is the server itself.
    const child = spawn('ip', ['netns', 'exec', this.network.namespaceOf(machine), ...argv], { cwd });
    const started = new RealProcess(child);
    this.processes.push(started);
    return started;
  }
}
