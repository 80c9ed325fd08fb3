import { streams } from '../../../../sim/index.ts';
import type {
  Disk as StoredDisk,
  HostOutbox,
  Micros,
  NodeIndex,
  ProcessTypes,
} from '../../../../sim/index.ts';
import type { Kernel } from '../../runtime/kernel.ts';
import type { RunningProgram } from '../../runtime/running-program.ts';
import { Disk } from '../disk/disk.ts';
import type { Watcher } from '../disk/file-store.ts';
import { FILE_SYSTEMS } from '../disk/power-loss/disk-models.ts';
import type { LossRules } from '../disk/power-loss/disk-models.ts';
import type { InitialFiles } from '../../../../platform/programs/loadable-process.ts';
import type { Protocol } from '../tcp/bindings.ts';

const FIRST_PID = 100;
const DEFAULT_FOLDERS = ['/tmp', '/home/node'];

/** The machine of each node that has started, keyed by the node list of its world. */
const worlds = new WeakMap<readonly string[], Map<NodeIndex, SimulatedHost>>();

/**
 * Returns the machine of a starting node, creating it if necessary. `name` is the name of a shared machine,
 * or null if the node has its own.
 */
export function hostFor(
  node: NodeIndex,
  name: string | null,
  { nodes }: HostOutbox<ProcessTypes>,
): SimulatedHost {
  const hosts = worlds.get(nodes) ?? new Map<NodeIndex, SimulatedHost>();
  worlds.set(nodes, hosts);
  const shared = name === null ? undefined : [...hosts.values()].find((host) => host.sharedAs === name);
  const host = hosts.get(node) ?? shared ?? new SimulatedHost(name, node, hosts);
  hosts.set(node, host);
  return host;
}

/** A simulated machine, which lasts for a whole run and holds the state that its nodes share. */
export class SimulatedHost {
  /** The machine's name if several nodes can share it, and otherwise null. */
  readonly sharedAs: string | null;
  /** The first node that was started on this machine. */
  readonly first: NodeIndex;
  /** The machines of all nodes of the run. */
  readonly all: ReadonlyMap<NodeIndex, SimulatedHost>;
  /** The latest start of each node's main program since the boot, even if it has exited. It adds itself. */
  readonly programs = new Map<NodeIndex, RunningProgram>();
  /** The nodes whose programs have listened on a port in any start. */
  readonly servers = new Set<NodeIndex>();
  /** The ids of the machine's TCP connections whose packets the network drops for good. */
  readonly silentConnections = new Set<string>();
  /** For each node, the machine's time at which a packet last came from it since the boot. It stands for the ARP cache. */
  readonly lastHeardAt: (Micros | undefined)[] = [];
  /** The listeners for file operations (`fs.watch`). */
  readonly watchers = new Set<Watcher>();
  /**
   * The number of power losses that the machine had had when it last booted; -1 before the first boot. If the
   * world's count differs, the machine must boot again. A program that started at another count is
   * terminated.
   */
  losses = -1;
  private disk: Disk | null = null;
  /** The nodes whose initial files are on the disk. */
  private readonly installed = new Set<NodeIndex>();
  private lastPid = 0;
  /** The incarnation of the machine's first start, which seeds the choice of its file system. */
  private firstIncarnation: number | null = null;

  constructor(sharedAs: string | null, first: NodeIndex, all: ReadonlyMap<NodeIndex, SimulatedHost>) {
    this.sharedAs = sharedAs;
    this.first = first;
    this.all = all;
  }

  /**
   * Starts a node; the first one after a power loss boots the machine. Returns the disk, with the node's
   * files.
   *
   * A power loss itself changes nothing in this object, so whatever must not survive one is reset here.
   * `found` is read only at a boot. A program that restarts after an exit does not call this.
   */
  start(
    kernel: Kernel,
    found: StoredDisk<ProcessTypes>,
    folders: readonly string[],
    files: InitialFiles,
  ): Disk {
    this.firstIncarnation ??= kernel.incarnation;
    const losses = kernel.out.powerLosses ?? this.losses + 1;
    if (this.disk === null || losses !== this.losses) {
      this.losses = losses;
      this.disk = new Disk(found, kernel, this.sharedAs);
      this.programs.clear();
      this.watchers.clear();
      this.lastHeardAt.length = 0;
      this.lastPid = 0;
      if (this.disk.isNew) this.installed.clear();
    }
    this.disk.begin(kernel);
    if (!this.installed.has(kernel.self)) this.disk.install([...DEFAULT_FOLDERS, ...folders], files);
    this.installed.add(kernel.self);
    return this.disk;
  }

  /** The rules by which the machine's disk loses data, throughout the run. Undefined if the run names no disk model. */
  lossRules({ out, incarnation }: Kernel): LossRules | undefined {
    const model = out.profile?.diskModel;
    if (model !== 'linux') return model;
    return streams(this.firstIncarnation ?? incarnation)
      .stream('file system')
      .pick(FILE_SYSTEMS);
  }

  /** The next pid for a node. Pids are reused after a power loss. */
  nextPid(node: NodeIndex): number {
    this.lastPid = Math.max(this.lastPid + 1, FIRST_PID + node);
    return this.lastPid;
  }

  /** Returns the running process with this id, or undefined. */
  processWith(pid: number): RunningProgram | undefined {
    return [...this.programs.values()]
      .flatMap((main) => [main, ...main.childProcesses.all.map(({ program }) => program)])
      .find((each) => each.process.pid === pid && !each.hasTerminated);
  }

  /** Whether a node is on this machine. */
  has(node: NodeIndex): boolean {
    return this.all.get(node) === this;
  }

  /**
   * Returns the node on this machine that serves an address on a port. Undefined if none does, or if the machine is not
   * shared.
   */
  listenerOn(port: number | string, protocol: Protocol, address: string): NodeIndex | undefined {
    if (this.sharedAs === null) return undefined;
    for (const [node, { kernel }] of this.programs)
      if (kernel.ports.listensOn(port, protocol, address)) return node;
    return undefined;
  }
}
