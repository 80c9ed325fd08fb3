import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { availablePorts } from '../cluster/available-ports.ts';
import { writeClusterFiles } from '../cluster/cluster-files.ts';
import { ClientConnection } from './client-connection.ts';
import { MODES, balancerSocket, directSocket, writeHaproxyFile } from './haproxy-files.ts';
import type { BalancedServer, BalancerMode } from './haproxy-files.ts';
import { commandLineOf } from './long-command.ts';
import { LongProcess } from './long-process.ts';
import type { PrivateNetwork } from './private-network.ts';
import { inRepository } from './repository.ts';
import { until } from './until.ts';

/** The path at which Debian's package installs HAProxy. */
const HAPROXY = '/usr/sbin/haproxy';

/** The controller names used in the reference HAProxy configuration. */
export const CONTROLLERS = ['ctrl1', 'ctrl2', 'ctrl3'] as const;

/** The settings of a test cluster behind HAProxy. */
export interface BalancedClusterSettings {
  /** Extra YAML lines for the configuration's `cluster` section, such as `electionTimeout: 1s`. */
  readonly settings: readonly string[];
  /** Extra lines for HAProxy's backend section, such as `default-server inter 1s`. */
  readonly lines: readonly string[];
  /** The network namespaces in which the controllers run. Default: all run on loopback. */
  readonly network?: PrivateNetwork;
  /** By controller: the checkout whose code it runs. Default: this one. */
  readonly checkouts?: Readonly<Record<string, string>>;
  /** Returns the options of Node for a controller's process. Default: none. */
  readonly nodeOptions?: (id: string) => readonly string[];
  /** Changes the text of each controller's file. */
  readonly edit?: (text: string) => string;
  /** Starts a relay between HAProxy's backend and a controller's port, and resolves with its own port. */
  readonly relay?: (port: number) => Promise<number>;
}

/** The timeout of a request sent directly to a controller, in milliseconds. */
const DIRECT_MS = 500;

/** The timeout of a transfer of leadership, in milliseconds. */
const HANDOVER_MS = 30_000;

/**
 * Three controllers, each in its own process, behind two HAProxy instances: one in TCP mode and one in HTTP
 * mode.
 */
export class BalancedCluster {
  readonly folder: string;
  private readonly settings: BalancedClusterSettings;
  private readonly controllers = new Map<string, LongProcess>();
  private readonly balancers = new Map<BalancerMode, LongProcess>();

  private constructor(folder: string, settings: BalancedClusterSettings) {
    this.folder = folder;
    this.settings = settings;
  }

  /**
   * Starts the controllers and load balancers. Resolves when there is a leader and all controllers are
   * members.
   */
  static async start(options: BalancedClusterSettings): Promise<BalancedCluster> {
    const { settings, lines, network, edit, relay } = options;
    // The first command in a checkout bundles it. Otherwise, every controller would, while the time for its start runs.
    for (const checkout of new Set([inRepository('.'), ...Object.values(options.checkouts ?? {})])) {
      const [node, ...argv] = commandLineOf(checkout, ['--version']);
      execFileSync(node, argv);
    }
    const folder = mkdtempSync(join(tmpdir(), 'lockstep-live-'));
    const cluster = new BalancedCluster(folder, options);
    const ports = await availablePorts(CONTROLLERS.flatMap(() => [0, 0]));
    const controllers = CONTROLLERS.map((id, at) => {
      const [webPort = 0, peerPort = 0] = ports.slice(2 * at);
      return {
        id,
        webPort,
        peerPort,
        ...(network === undefined ? {} : { peerAddress: network.addressOf(id) }),
      };
    });
    await writeClusterFiles(folder, { controllers, settings });
    for (const file of CONTROLLERS.map((id) => join(folder, `${id}.yml`)))
      if (edit !== undefined) writeFileSync(file, edit(readFileSync(file, 'utf8')));
    const relayPorts = relay && (await Promise.all(controllers.map(({ webPort }) => relay(webPort))));
    const servers = controllers.map(({ id, webPort }, at): BalancedServer => {
      return {
        id,
        webPort,
        relayPort: relayPorts?.[at],
        ...(network === undefined ? {} : { namespace: network.namespaceOf(id) }),
      };
    });
    for (const id of CONTROLLERS) cluster.run(id);
    for (const mode of MODES) {
      const file = writeHaproxyFile(folder, { mode, servers, lines });
      cluster.balancers.set(mode, new LongProcess(HAPROXY, '-db', '-f', file));
    }
    try {
      await cluster.waitUntilHealthy();
    } catch (error) {
      await cluster.stop();
      throw error;
    }
    return cluster;
  }

  /** Returns a connection through HAProxy, to whichever controller it selects. */
  connect(mode: BalancerMode, timeoutMs: number): ClientConnection {
    return new ClientConnection(balancerSocket(this.folder, mode), this.folder, timeoutMs);
  }

  /** Returns a connection to one particular controller, bypassing the load balancing. */
  connectTo(id: string, timeoutMs: number): ClientConnection {
    return new ClientConnection(directSocket(this.folder, id), this.folder, timeoutMs);
  }

  /**
   * Waits until a controller other than `except` returns 200 at the leader endpoint, and resolves with its
   * name.
   */
  leader(except?: string): Promise<string> {
    return until(
      async () => {
        for (const id of CONTROLLERS)
          if (id !== except && (await this.status(id, '/health-checks/controller/raft')) === 200) return id;
        return null;
      },
      () => `no controller leads:\n${this.output}`,
    );
  }

  /** Waits until every controller knows a leader and has applied all committed entries. */
  async waitUntilHealthy(): Promise<void> {
    for (const id of CONTROLLERS) {
      await until(
        async () => ((await this.status(id, '/raft-checks')) === 200 ? id : null),
        () => `${id} is not healthy:\n${this.output}`,
      );
    }
  }

  /** Starts or restarts a controller's process. */
  run(id: string): void {
    const { network, checkouts, nodeOptions } = this.settings;
    const [node, ...command] = commandLineOf(checkouts?.[id] ?? inRepository('.'), [
      'controller',
      '--config',
      join(this.folder, `${id}.yml`),
    ]);
    const inside = network === undefined ? [] : ['ip', 'netns', 'exec', network.namespaceOf(id)];
    const [program = '', ...argv] = [...inside, node, ...(nodeOptions?.(id) ?? []), ...command];
    this.controllers.set(id, new LongProcess(program, ...argv));
  }

  /** Kills a controller with SIGKILL, and resolves when its process has exited. */
  async kill(id: string): Promise<void> {
    await this.controllers.get(id)?.end('SIGKILL');
  }

  /** Suspends a controller with SIGSTOP. Data sent to it is queued until it resumes. */
  pause(id: string): void {
    this.controllers.get(id)?.signal('SIGSTOP');
  }

  resume(id: string): void {
    this.controllers.get(id)?.signal('SIGCONT');
  }

  /** Asks the leader to transfer its leadership, and resolves when it has. */
  async handOver(leader: string, successor?: string): Promise<void> {
    const connection = new ClientConnection(
      directSocket(this.folder, leader),
      this.folder,
      HANDOVER_MS,
      'operator',
    );
    const reply = await connection.send(
      'POST',
      successor === undefined ? '/leader' : `/leader?to=${successor}`,
    );
    connection.close();
    if (reply.status !== 200) throw new Error(`${leader} has not handed over: ${JSON.stringify(reply)}`);
  }

  /** The combined output of all controllers and load balancers. */
  private get output(): string {
    const all = [...this.controllers, ...this.balancers];
    return all.map(([name, { output }]) => `${name}:\n${output}`).join('\n');
  }

  async stop(): Promise<void> {
    await Promise.all(
      [...this.balancers.values(), ...this.controllers.values()].map((each) => each.end('SIGKILL')),
    );
    rmSync(this.folder, { recursive: true });
  }

  private async status(id: string, path: string): Promise<number> {
    const connection = this.connectTo(id, DIRECT_MS);
    const { status } = await connection.send('GET', path);
    connection.close();
    return status;
  }
}
