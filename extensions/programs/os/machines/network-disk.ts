import { START_OF_RUN } from '../../../../sim/format/text/run-times.ts';
import { MILLISECOND } from '../../../../sim/index.ts';
import type { Micros, MicrosRange, NodeIndex, PeerCondition, ProcessTypes } from '../../../../sim/index.ts';
import { program } from '../../runtime/current.ts';
import { FileStore } from '../disk/file-store.ts';
import { install } from '../disk/install.ts';
import { Timeline } from '../disk/timeline.ts';
import { Volume } from '../disk/volume.ts';
import type { Kernel } from '../../runtime/kernel.ts';
import { CALLBACK_CALL_OWNER } from '../../runtime/timer-queue.ts';
import type { InitialFiles } from '../../../../platform/programs/loadable-process.ts';

/** Retransmission delay after a lost packet. */
const RETRANSMIT_MICROS = 200 * MILLISECOND;

/** The disk of each file server, keyed by the node list of its world. */
const worlds = new WeakMap<readonly string[], Map<NodeIndex, NetworkDisk>>();

/** Returns the disk of a file server in this world, creating it with the initial `files` if necessary. */
export function networkDiskOf(nodes: readonly string[], server: NodeIndex, files: InitialFiles): NetworkDisk {
  const disks = worlds.get(nodes) ?? new Map<NodeIndex, NetworkDisk>();
  worlds.set(nodes, disks);
  const disk = disks.get(server) ?? new NetworkDisk(nodes[server] ?? '', server, files);
  disks.set(server, disk);
  return disk;
}

/**
 * A file server's disk, as other machines access it over the network. Nothing is cached, and the server makes
 * each change durable immediately.
 */
export class NetworkDisk extends FileStore {
  volume: Volume;
  /** Whether the disk's server has been started before. */
  wasServed = false;
  private readonly server: NodeIndex;
  private readonly files: InitialFiles;

  constructor(name: string, server: NodeIndex, files: InitialFiles) {
    super(name);
    this.server = server;
    this.files = files;
    this.volume = this.initialVolume();
  }

  protected get kernel(): Kernel {
    return program().kernel;
  }

  get isFull(): boolean {
    return this.seenBy(this.kernel).disk.isFull;
  }

  get latency(): MicrosRange {
    return this.seenBy(this.kernel).disk.latency;
  }

  get clock(): Micros {
    const { kernel } = this;
    return this.seenBy(kernel).clock + kernel.spent;
  }

  get now(): number {
    return START_OF_RUN + this.clock / 1000;
  }

  override oneWayMicros(): Micros {
    const { kernel } = this;
    const { latency, loss } = this.seenBy(kernel);
    let time = kernel.diskRandom.int(...latency);
    while (loss > 0 && loss < 1 && kernel.diskRandom.chance(loss)) time += RETRANSMIT_MICROS;
    return time;
  }

  override isReachedBy(kernel: Kernel): boolean {
    return this.seenBy(kernel).isReached;
  }

  sync(_inode: number, done: () => void): void {
    const { kernel } = this;
    kernel.after(kernel.diskRandom.int(...this.latency), done, CALLBACK_CALL_OWNER);
  }

  syncNow(): void {
    const { kernel } = this;
    kernel.spend(kernel.diskRandom.int(...this.latency));
  }

  /** Resets the disk to its initial files. */
  wipe(): void {
    this.volume = this.initialVolume();
    this.timeline = new Timeline();
  }

  private initialVolume(): Volume {
    const volume = new Volume(START_OF_RUN);
    install(volume, [], this.files, START_OF_RUN);
    return volume;
  }

  private seenBy({ out }: Kernel): PeerCondition<ProcessTypes> {
    const peer = out.peer?.(this.server);
    if (peer === undefined) throw new Error(`this world provides no information about ${this.name}`);
    return peer;
  }
}
