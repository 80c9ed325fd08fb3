import type { Micros } from '../../primitives/clock/micros.ts';
import type { NodeClock } from '../../primitives/clock/node-clock.ts';
import type {
  AnyTrigger,
  ArmableFault,
  Fault,
  MicrosRange,
  SessionPhase,
} from '../../primitives/plan/fault-plan.ts';
import type { DiskCondition, NodeVersion } from '../../primitives/process/host-outbox.ts';
import type { Disk, Input, NodeIndex, Process, ProcessTypes } from '../../primitives/process/process.ts';
import type { Stream } from '../../primitives/random/stream.ts';
import type { SettlingProcess } from '../spec/settling-process.ts';
import type { NodeSpec } from '../spec/system.ts';
import type { EffectList } from './effects.ts';
import type { PhysicalHost } from './host.ts';
import { slower } from './link.ts';
import type { WorldEvent } from './world-event.ts';
import { isSettling } from '../spec/settling-process.ts';

/**
 * The state of one timer of a node. It has at most one live event in the queue, however often it is
 * restarted.
 */
export class TimerSlot<T extends ProcessTypes> {
  armed = false;
  /** The number of the event that last set the timer. */
  cause = 0;
  /** The deadline on the node's own clock. */
  localDeadline: Micros = 0;
  /** The deadline in true time, at the clock's current rate. */
  deadline: Micros = 0;
  /** Increases whenever the timer is set or cleared, so that a queued expiry can be recognized as stale. */
  generation = 0;
  /** The timer's event in the queue. If it comes up before the deadline, it is requeued. */
  queued: WorldEvent<T> | null = null;
  readonly stream: Stream;

  constructor(stream: Stream) {
    this.stream = stream;
  }
}

/** A fault that waits for a trigger at its node, such as a save or a send. */
export interface ArmedFault {
  readonly fault: ArmableFault;
  readonly on: AnyTrigger['on'] | 'change' | SessionPhase;
  /** The index of the message kind that triggers the fault, or -1 for any kind. */
  readonly messageKind: number;
  /** The number of triggers until the fault is injected, including the one that injects it. */
  left: number;
  /** Whether the process has already acted on this fault: it has terminated itself, or moved its clocks past a pause. */
  isTaken?: boolean;
}

/** A request that a process has received. */
export interface OpenRequest<T extends ProcessTypes> {
  /** The client's node, or -1 for the plan. */
  readonly origin: NodeIndex;
  readonly body: T['Request'];
  /** The `stamp` of the event that brought it. */
  readonly stamp: number;
}

/**
 * The simulator's state of one node: its process, power, disk, timers and inbox, and the effects of its last
 * step that still wait for a save to become durable.
 *
 * Other components write its fields. `EventDispatcher` starts the node, `EffectExecutor` performs its saves
 * and holds its effects, and `FaultInjector` pauses it. The object outlives a crash, so a new field that a
 * crash must clear needs a line in `NodePower.stop`. Times are true times, not readings of `clock`.
 *
 * A save that takes time has three stages:
 * - It begins: `saving`, `savingSince`, `pendingSave` and `held` are set together.
 * - It becomes durable: `pendingSave` moves to `disk`, and all of them but `held` are reset.
 * - The effects in `held` are performed, at once or when a pause ends. They may begin the next save.
 */
export class SimulatedNode<T extends ProcessTypes> {
  readonly index: NodeIndex;
  readonly name: string;
  readonly member: boolean;
  /** Whether the node is a client, whose messages arrive at members as requests. */
  readonly asks: boolean;
  readonly spec: NodeSpec<T>;
  /** The process of the installed version, to which `timers` also belong. */
  process: Process<T>;
  /** The node's deployment state, or null if it has only one version. */
  readonly version: NodeVersion | null;
  /** The process if it is an asynchronous program, or null if it is pure. */
  readonly program: SettlingProcess<T> | null;
  readonly host: PhysicalHost<T>;
  /** The clock of the node's host. */
  readonly clock: NodeClock;
  /** The drift that the node drew from the profile, which the recovery restores. */
  readonly ownPpm: number;
  timers: readonly TimerSlot<T>[];
  readonly diskStream: Stream;

  up = false;
  /** Whether the node is down while its host runs, because a signal has killed its pure process. */
  isKilled = false;
  paused = false;
  pausedUntil: Micros = 0;
  /**
   * The time until which a crash keeps the node's program down while its machine is up. It is Infinity for a
   * crash without a duration, and is unrelated to `held`.
   */
  heldUntil: Micros = 0;
  /**
   * The reading that `clock` must reach before a pause can end. After a pause within a step, the program has already
   * seen that time.
   */
  resumesAtReading: Micros = -Infinity;
  /** The fault that paused the node, or null. */
  pause: Fault | null = null;
  /**
   * The event that completes the save in progress, or null. Any other `DURABLE` event of the node is stale.
   */
  saving: WorldEvent<T> | null = null;
  /** The time at which the save in progress began, or -1 if there is none. */
  savingSince: Micros = -1;
  /** Whether the save in progress started while a fault slowed the disk. */
  savingSlowly = false;
  /**
   * Whether inputs must wait in the inbox. It stores `paused || held !== null`. Code that sets either also
   * sets this flag. Code that clears either on a running node must call `ReadyList.update`, which recomputes
   * the flag and gets the inbox handled.
   */
  busy = false;
  /**
   * Whether the node is in the `ReadyList`, which alone writes this flag. It is not the opposite of `busy`: a
   * node that becomes busy or goes down stays listed until its turn comes.
   */
  ready = false;
  /**
   * Increases at every start and stop, and to cancel a scheduled start. A `START` or `RESUME` event that
   * carries an earlier value is stale.
   */
  run = 0;
  starts = 0;

  /**
   * The state after the last step, whether or not its saves are durable. It is meaningless while the node is
   * down.
   */
  state: T['State'] | undefined = undefined;
  /** The state after the last step whose saves are durable; undefined while down. */
  released: T['State'] | undefined = undefined;

  disk: Disk<T>;
  /** Number of active faults that fill the disk. */
  diskFull = 0;
  /** The number of active faults that make syncs fail. */
  diskFailing = 0;
  /** The latencies of the active slow-disk faults. */
  diskSlow: MicrosRange[] = [];
  /** Whether a full disk crashed the node, so that it restarts when the fault ends. */
  isDownForFullDisk = false;
  /** The faults that wait for a trigger at this node. They are discarded when it goes down. */
  armed: ArmedFault[] = [];

  /**
   * The effects of the last step that must wait for the end of a save or a pause, from the index `heldAt` on.
   * `heldWaits` counts the saves and pauses among them, and `heldInput` is the step's input for the monitors, or null
   * for a start. These three are meaningless while `held` is null.
   */
  held: EffectList<T> | null = null;
  heldAt = 0;
  /** The number of the event in which the `held` effects began to wait. */
  heldSince = 0;
  heldWaits = 0;
  heldInput: Input<T> | null = null;
  /** The image of the save in progress. */
  pendingSave: T['Durable'] | undefined = undefined;

  /** The queued inputs, as a linked list in order of arrival. */
  inboxHead: WorldEvent<T> | null = null;
  inboxTail: WorldEvent<T> | null = null;
  inboxLength = 0;
  /** The time of arrival of the last input that was taken from the inbox. */
  takenUntil: Micros = 0;
  /**
   * The number of queued inputs that share the last save that took time; see `DiskProfile.groupCommit`. It is -1 once
   * the current step is outside that group.
   */
  groupLeft = -1;

  /** The requests that the process has received but not responded to, by id. */
  readonly requests = new Map<number, OpenRequest<T>>();

  /**
   * `cohosted` is an earlier node whose program names the same `machine`. The two share `host` and `clock`.
   * Each has its own `disk`, `diskFull` and `diskSlow`, so disk faults and `keep` update all of `host.nodes`.
   */
  constructor(
    index: NodeIndex,
    spec: NodeSpec<T>,
    clock: NodeClock,
    timers: readonly TimerSlot<T>[],
    diskStream: Stream,
    cohosted?: SimulatedNode<T>,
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
    this.host = cohosted?.host ?? { nodes: [], powerLosses: 0 };
    this.host.nodes.push(this);
    this.disk = cohosted?.disk ?? spec.disk;
    this.diskFull = cohosted?.diskFull ?? 0;
    this.diskFailing = cohosted?.diskFailing ?? 0;
    this.diskSlow = [...(cohosted?.diskSlow ?? [])];
    this.clock = clock;
    this.ownPpm = cohosted?.ownPpm ?? clock.ppm;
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
    this.inboxLength += 1;
  }

  /** Removes and returns the oldest input of the inbox, or null if it is empty. */
  dequeue(): WorldEvent<T> | null {
    const event = this.inboxHead;
    if (event === null) return null;
    this.inboxHead = event.next;
    this.inboxLength -= 1;
    this.takenUntil = event.time;
    if (event.next === null) this.inboxTail = null;
    event.next = null;
    return event;
  }
}

/** Returns a node's role in a deployment, or null if it has none. */
export function changeOf<T extends ProcessTypes>({
  process,
  next,
}: NodeSpec<T>): 'upgrade' | 'migration' | null {
  if (isSettling(process)) return process.change?.() ?? null;
  return next === undefined ? null : 'upgrade';
}

/** Returns the current latency range of a node's saves. `usual` is the range in the absence of faults. */
export function diskLatency<T extends ProcessTypes>(
  { diskSlow }: SimulatedNode<T>,
  usual: MicrosRange,
): MicrosRange {
  let slowest: MicrosRange | null = null;
  for (const latency of diskSlow) slowest = slower(slowest, latency);
  return slowest ?? usual;
}

/** Returns the current condition of a node's disk. */
export function diskConditionOf<T extends ProcessTypes>(
  machine: SimulatedNode<T>,
  usual: MicrosRange,
): DiskCondition {
  const condition = { isFull: machine.diskFull > 0, latency: diskLatency(machine, usual) };
  return machine.diskFailing > 0 ? { ...condition, failsSyncs: true } : condition;
}

/** Returns the image on a disk, or undefined if the disk is blank or corrupt. */
export function durableOf<T extends ProcessTypes>(disk: Disk<T>): T['Durable'] | undefined {
  return disk.kind === 'durable' ? disk.durable : undefined;
}
