import type { Micros } from '../../clock/micros.ts';
import type { NodeClock } from '../../clock/node-clock.ts';
import type { ArmableFault, Fault, MicrosRange, SessionPhase, StrikePoint } from '../../plan/fault-plan.ts';
import type {
  Disk,
  DiskCondition,
  Input,
  NodeIndex,
  NodeVersion,
  Process,
  ProcessTypes,
} from '../../process/process.ts';
import type { Stream } from '../../random/stream.ts';
import type { SettlingProcess } from '../spec/settling-process.ts';
import type { NodeSpec } from '../spec/system.ts';
import type { EffectList } from './effects.ts';
import type { Host } from './host.ts';
import { slower } from './link.ts';
import type { WorldEvent } from './world-event.ts';
import { isSettling } from '../spec/settling-process.ts';

/** A timer of a node. At most one live event stands for it in the queue, however often it is armed again. */
export class TimerSlot<T extends ProcessTypes> {
  armed = false;
  /** When it is due, by the node's own clock. */
  localDeadline: Micros = 0;
  /** When it is due, in true time at the clock's present rate. */
  deadline: Micros = 0;
  /** Goes up whenever the timer is armed or cleared, so that a firing that waits can see that it is out of date. */
  generation = 0;
  /** The event in the queue; it may be due before the deadline, and is put back then. */
  queued: WorldEvent<T> | null = null;
  readonly stream: Stream;

  constructor(stream: Stream) {
    this.stream = stream;
  }
}

/** A fault that waits for the node to do something. */
export interface ArmedFault {
  readonly fault: ArmableFault;
  readonly on: StrikePoint['on'] | 'change' | SessionPhase;
  /** Position of the kind of message, or -1 for any. */
  readonly messageKind: number;
  left: number;
  /** Whether the process has ended itself for it, and needs no signal. */
  isTaken?: boolean;
}

/** What a node is doing besides waiting for input. */
export class Machine<T extends ProcessTypes> {
  readonly index: NodeIndex;
  readonly name: string;
  readonly member: boolean;
  /** What it sends to a member arrives there as a request. */
  readonly asks: boolean;
  readonly spec: NodeSpec<T>;
  /** Of the version that is installed, as its timers are. */
  process: Process<T>;
  /** Null: it has one version. */
  readonly version: NodeVersion | null;
  /** The process, if its steps go on after the call: null for pure ones. */
  readonly program: SettlingProcess<T> | null;
  readonly host: Host<T>;
  /** That of its host. */
  readonly clock: NodeClock;
  /** The rate error that the profile gave it, to which the recovery returns. */
  readonly ownPpm: number;
  timers: readonly TimerSlot<T>[];
  readonly diskStream: Stream;

  up = false;
  paused = false;
  pausedUntil: Micros = 0;
  /** The fault that paused it. */
  pause: Fault | null = null;
  /** The event that ends the save under way; null if there is none. */
  saving: WorldEvent<T> | null = null;
  savingSince: Micros = -1;
  /** Whether the save under way was begun on a disk that a fault had made slow. */
  savingSlowly = false;
  /** Whether input must wait: paused, saving, or held up between a save and what follows it. */
  busy = false;
  /** Whether it stands in the list of nodes that have input waiting and are free to take it. */
  ready = false;
  /** Increases at every start and stop: identifies events that were scheduled for an earlier run. */
  run = 0;
  starts = 0;

  /** The state after the last step, durable or not. Meaningless while down. */
  state: T['State'] | undefined = undefined;
  /** The state after the last step whose saves are durable; undefined while down. */
  released: T['State'] | undefined = undefined;

  disk: Disk<T>;
  /** Number of active faults that fill the disk. */
  diskFull = 0;
  /** Latencies that active faults give the disk. */
  diskSlow: MicrosRange[] = [];
  /** Whether a full disk brought it down, so that it restarts when there is space. */
  downForRoom = false;
  armed: ArmedFault[] = [];

  /** Effects that wait for a save, from `heldAt` on; `heldSaves` counts the saves among them and the one under way. */
  held: EffectList<T> | null = null;
  heldAt = 0;
  heldSaves = 0;
  heldInput: Input<T> | null = null;
  /** What is being saved. */
  pendingSave: T['Durable'] | undefined = undefined;

  /** Input that waits, in order of arrival. */
  inboxHead: WorldEvent<T> | null = null;
  inboxTail: WorldEvent<T> | null = null;

  /** Requests handed to the process and not answered yet: id → the client's node, or -1 for the plan. */
  readonly requests = new Map<number, NodeIndex>();

  constructor(
    index: NodeIndex,
    spec: NodeSpec<T>,
    clock: NodeClock,
    timers: readonly TimerSlot<T>[],
    diskStream: Stream,
    mate?: Machine<T>,
  ) {
    this.index = index;
    this.name = spec.name;
    this.member = spec.group === 'member';
    this.asks = spec.group === 'client';
    this.spec = spec;
    this.process = spec.process;
    const change = changeOf(spec);
    this.version =
      change === null
        ? null
        : { isMigration: change === 'migration', installed: 'old', running: 'old', isChanging: false };
    this.program = isSettling(spec.process) ? spec.process : null;
    this.host = mate?.host ?? { nodes: [], powerLosses: 0 };
    this.host.nodes.push(this);
    this.disk = mate?.disk ?? spec.disk;
    this.diskFull = mate?.diskFull ?? 0;
    this.diskSlow = [...(mate?.diskSlow ?? [])];
    this.clock = clock;
    this.ownPpm = mate?.ownPpm ?? clock.ppm;
    this.timers = timers;
    this.diskStream = diskStream;
  }

  /** Appends to the inbox. */
  enqueue(event: WorldEvent<T>): void {
    event.next = null;
    if (this.inboxTail === null) {
      this.inboxHead = event;
    } else {
      this.inboxTail.next = event;
    }
    this.inboxTail = event;
  }

  /** Takes the oldest input out of the inbox; null when it is empty. */
  dequeue(): WorldEvent<T> | null {
    const event = this.inboxHead;
    if (event === null) return null;
    this.inboxHead = event.next;
    if (event.next === null) this.inboxTail = null;
    event.next = null;
    return event;
  }
}

/** What a deployment does with a node; null: nothing. */
export function changeOf<T extends ProcessTypes>({
  process,
  next,
}: NodeSpec<T>): 'upgrade' | 'migration' | null {
  if (isSettling(process)) return process.change?.() ?? null;
  return next === undefined ? null : 'upgrade';
}

/** How long a save takes at present. `usual`: without a fault. */
export function diskLatency<T extends ProcessTypes>(
  { diskSlow }: Machine<T>,
  usual: MicrosRange,
): MicrosRange {
  let slowest: MicrosRange | null = null;
  for (const latency of diskSlow) slowest = slower(slowest, latency);
  return slowest ?? usual;
}

/** How a node's disk behaves at present. */
export function diskConditionOf<T extends ProcessTypes>(
  machine: Machine<T>,
  usual: MicrosRange,
): DiskCondition {
  return { isFull: machine.diskFull > 0, latency: diskLatency(machine, usual) };
}

/** The image on a disk; undefined when it is blank or corrupt. */
export function durableOf<T extends ProcessTypes>(disk: Disk<T>): T['Durable'] | undefined {
  return disk.kind === 'durable' ? disk.durable : undefined;
}
