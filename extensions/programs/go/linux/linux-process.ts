import type { RunningProgram } from '../../runtime/running-program.ts';
import { O } from './description.ts';
import { Descriptors } from './descriptors.ts';
import { Device, devicesOf } from './devices.ts';
import type { Behaviour, Stream } from './devices.ts';
import { DiskFile } from './files/disk-file.ts';
import { Locks } from './files/locks.ts';
import { Mappings } from './files/mappings.ts';
import type { GoMemory } from './memory.ts';
import { Signals } from './signals.ts';
import { BoundPorts } from './sockets/bound-ports.ts';
import { DatagramPorts } from './sockets/datagram-ports.ts';

/** A trace note: a Go program has used a part of Linux that is not simulated, and its call has failed. */
export interface UnsimulatedNote {
  readonly kind: 'call-unsimulated';
  /** Such as `the system call inotify_init1`. */
  readonly what: string;
}

/** What the system calls need of a running Go program. */
export interface ProcessOwner {
  readonly memory: GoMemory;
  readonly processors?: number | undefined;
  /** Takes zeroed memory outside Go's heap. Returns its address, or null if there is not enough. */
  reserve(this: void, size: number): number | null;
  output(this: void, stream: Stream, bytes: Buffer): void;
  /** Runs the program's handler for a signal. */
  handleSignal(this: void, signal: number): void;
}

/** The state that Linux keeps for one Go process, on the simulated machine that Node programs use too. */
export class LinuxProcess {
  readonly running: RunningProgram;
  readonly memory: GoMemory;
  readonly processors: number;
  readonly descriptors: Descriptors;
  readonly devices: ReadonlyMap<string, Behaviour>;
  readonly locks = new Locks();
  readonly mappings: Mappings;
  readonly ports: BoundPorts;
  readonly signals: Signals;
  readonly datagramPorts: DatagramPorts;
  /** The parts of Linux that the process has called, and that are not simulated. */
  readonly refused = new Set<string>();
  /** The hosts, commands and system files that the process has looked for, and that a real machine may have. */
  readonly missing = new Set<string>();

  constructor(running: RunningProgram, owner: ProcessOwner) {
    this.running = running;
    this.memory = owner.memory;
    this.processors = owner.processors ?? 1;
    this.devices = devicesOf(owner.output);
    this.mappings = new Mappings(owner.memory, owner.reserve);
    this.ports = new BoundPorts(running.kernel);
    this.datagramPorts = new DatagramPorts(running.kernel);
    this.signals = new Signals(running, owner.handleSignal);
    this.descriptors = new Descriptors((closed) => {
      // Closing any descriptor of a file releases the POSIX locks of the process on it.
      if (closed instanceof DiskFile) this.locks.releaseAll(closed.node, this);
    });
    for (const name of ['stdin', 'stdout', 'stderr'])
      this.descriptors.add(
        new Device(name === 'stdin' ? O.RDONLY : O.WRONLY, this.devices.get(`/dev/${name}`) ?? {}),
      );
    running.termination.atEnd.add(() => {
      this.mappings.writeBack(null);
      this.descriptors.closeAll();
    });
  }

  /** Records, once, that something is not simulated, and returns the errno with which its call fails. */
  unsimulated(what: string, errno: number): number {
    if (!this.refused.has(what))
      this.running.kernel.note({ kind: 'call-unsimulated', what } satisfies UnsimulatedNote);
    this.refused.add(what);
    return errno;
  }
}
