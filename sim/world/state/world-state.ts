import { EventQueue } from '../../clock/event-queue.ts';
import type { Micros } from '../../clock/micros.ts';
import type { ProcessTypes } from '../../process/process.ts';
import type { Streams } from '../../random/streams.ts';
import type { Hooks } from './hooks.ts';
import type { Machine } from './machine.ts';
import type { EventRecorder } from './event-recorder.ts';
import { RollingHash } from '../../values/rolling-hash.ts';
import type { System, WorldProfile } from '../spec/system.ts';
import { EventPool } from './world-event.ts';
import type { WorldEvent } from './world-event.ts';

/** {@link WorldCounts} while they are being counted. */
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

/** What all parts of a running world share. */
export class WorldState<T extends ProcessTypes> {
  readonly system: System<T>;
  readonly profile: WorldProfile;
  readonly streams: Streams;
  readonly machines: readonly Machine<T>[];
  readonly hooks: Hooks<T>;
  readonly recorder: EventRecorder<T> | null;
  readonly queue: Pick<EventQueue<WorldEvent<T>>, 'push' | 'pop'>;
  readonly pool = new EventPool<T>();
  readonly hash = new RollingHash();
  readonly counts = new RunningCounts();
  /** Requests whose node has gone down, and which another node may still answer: by id, that node and who has asked. */
  readonly orphans = new Map<number, { readonly node: number; readonly origin: number }>();
  /** True time. */
  now: Micros = 0;
  /** Number of events handled. */
  events = 0;
  /** Number of disks that faults have wiped or corrupted. */
  lostDisks = 0;
  /** See {@link WorldView.conditionVersion}. */
  conditionVersion = 0;

  constructor(
    system: System<T>,
    profile: WorldProfile,
    streams: Streams,
    machines: readonly Machine<T>[],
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

  /** The machine of a node that is known to exist. */
  machine(node: number): Machine<T> {
    const machine = this.machines[node];
    if (machine === undefined) throw new Error(`there is no node ${node}`);
    return machine;
  }

  /** Counts an event as handled and mixes it into the hash: kind, time, node, and two integers more. */
  handle(kind: number, node: number, from: number, detail: number): void {
    this.events += 1;
    this.mark(kind, node, from, detail);
  }

  /** Mixes something that happened within an event into the hash. */
  mark(kind: number, node: number, from: number, detail: number): void {
    this.hash.mixThree(this.now | 0, kind | (node << 4) | (from << 18), detail);
  }

  /** The condition of a link, a clock or a node has changed. */
  conditionsChanged(): void {
    this.conditionVersion += 1;
    this.hooks.conditions();
  }
}
