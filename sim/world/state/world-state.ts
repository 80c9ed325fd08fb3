import { EventQueue } from '../../primitives/clock/event-queue.ts';
import type { Micros } from '../../primitives/clock/micros.ts';
import type { ProcessTypes } from '../../primitives/process/process.ts';
import type { Streams } from '../../primitives/random/streams.ts';
import type { Hooks } from './hooks.ts';
import type { SimulatedNode } from './simulated-node.ts';
import type { EventRecorder } from './event-recorder.ts';
import { RollingHash } from '../../primitives/values/rolling-hash.ts';
import type { System, WorldProfile } from '../spec/system.ts';
import { EventPool } from './world-event.ts';
import type { WorldEvent } from './world-event.ts';

/** The mutable form of {@link WorldCounts}, which is updated during the run. */
class RunningCounts {
  sent = 0;
  delivered = 0;
  lost = 0;
  duplicated = 0;
  dropped = 0;
  timers = 0;
  saves = 0;
  crashes = 0;
  restarts = 0;
  requests = 0;
  responses = 0;
  readonly faults = new Map<string, number>();
}

/** The state that all components of a running world share. */
export class WorldState<T extends ProcessTypes> {
  readonly system: System<T>;
  readonly profile: WorldProfile;
  readonly streams: Streams;
  readonly machines: readonly SimulatedNode<T>[];
  readonly hooks: Hooks<T>;
  readonly recorder: EventRecorder<T> | null;
  readonly queue: Pick<EventQueue<WorldEvent<T>>, 'push' | 'pop'>;
  readonly pool = new EventPool<T>();
  readonly hash = new RollingHash();
  /** See {@link RunResult.outcomeHash}. Null until the plan gets a response. */
  outcomeHash: RollingHash | null = null;
  readonly counts = new RunningCounts();
  /**
   * The pending requests of nodes that have gone down, which another node may still respond to. Maps each id
   * to that node and the request's origin.
   */
  readonly orphans = new Map<number, { readonly node: number; readonly origin: number }>();
  /** The true time, in microseconds since the start of the run. */
  now: Micros = 0;
  /** Number of events handled, with and without the current one. */
  events = 0;
  completedEvents = 0;
  /** Number of disks that faults have wiped or corrupted. */
  lostDisks = 0;
  /** See {@link WorldView.conditionVersion}. */
  conditionVersion = 0;

  constructor(
    system: System<T>,
    profile: WorldProfile,
    streams: Streams,
    machines: readonly SimulatedNode<T>[],
    hooks: Hooks<T>,
    recorder: EventRecorder<T> | null,
    queue: WorldState<T>['queue'] = new EventQueue<WorldEvent<T>>(),
  ) {
    this.queue = queue;
    this.system = system;
    this.profile = profile;
    this.streams = streams;
    this.machines = machines;
    this.hooks = hooks;
    this.recorder = recorder;
  }

  /** Returns the node with the given index, which must exist. */
  machine(node: number): SimulatedNode<T> {
    const machine = this.machines[node];
    if (machine === undefined) throw new Error(`there is no node ${node}`);
    return machine;
  }

  /**
   * Counts an event as handled, and mixes its kind, time, node and two further integers into the run's hash.
   */
  handle(kind: number, node: number, from: number, detail: number): void {
    this.events += 1;
    this.mark(kind, node, from, detail);
  }

  /** Mixes an occurrence within an event into the run's hash, without counting an event. */
  mark(kind: number, node: number, from: number, detail: number): void {
    this.hash.mixThree(this.now | 0, kind | (node << 4) | (from << 18), detail);
  }

  /** Mixes the response to a request of the plan into {@link WorldState.outcomeHash}. */
  markOutcome(id: number, response: T['Response']): void {
    let digest = 0;
    try {
      digest = this.system.digestOf(response);
    } catch {
      // A call may return a value that is not data, such as one that refers to itself. Its time still counts.
    }
    (this.outcomeHash ??= new RollingHash()).mixThree(this.now | 0, id, digest);
  }

  /** Notifies the monitors that the condition of a link, a clock or a node has changed. */
  conditionsChanged(): void {
    this.conditionVersion += 1;
    this.hooks.conditions();
  }
}
