import { ImpureProcessError } from '../../primitives/process/impure-process-error.ts';
import type { Input, NodeIndex, ProcessTypes } from '../../primitives/process/process.ts';
import type { RecordingOutbox } from '../state/effects.ts';
import { diskConditionOf } from '../state/simulated-node.ts';
import type { SimulatedNode } from '../state/simulated-node.ts';
import type { Network } from '../network/network.ts';
import type { EffectExecutor } from './effect-executor.ts';
import type { ReadyList } from '../nodes/ready-list.ts';
import type { WorldState } from '../state/world-state.ts';
import { CLIENT_REQUEST, DROP, MESSAGE, START, TIMER } from '../state/world-event.ts';
import type { WorldEvent } from '../state/world-event.ts';
import { RunawayError } from '../../primitives/process/runaway-error.ts';

/** The error message for stepping a world synchronously while a program's step is still pending. */
export const PROGRAMS_ARE_ASYNC =
  'a system with programs cannot run synchronously: use runSystem, a gate or the command';

/** An observer of the starts of processes, and of the errors that they throw. */
export interface ProcessObserver {
  nodeStarted(): void;
  /** Called when a process throws an error from a step. */
  nodeCrashed(node: NodeIndex, error: unknown, notes: readonly unknown[]): void;
}

/** The dependencies of an {@link EventDispatcher}. */
export interface EventDispatcherParts<T extends ProcessTypes> {
  readonly world: WorldState<T>;
  readonly network: Network<T>;
  readonly executor: EffectExecutor<T>;
  readonly readyList: ReadyList<T>;
  readonly outbox: RecordingOutbox<T>;
  readonly nextIncarnation: (machine: SimulatedNode<T>) => number;
  readonly observer: ProcessObserver;
}

/** Delivers inputs to processes, one at a time. An input for a busy node waits in its inbox. */
export class EventDispatcher<T extends ProcessTypes> {
  private readonly world: WorldState<T>;
  private readonly network: Network<T>;
  private readonly executor: EffectExecutor<T>;
  private readonly readyList: ReadyList<T>;
  private readonly outbox: RecordingOutbox<T>;
  private readonly nextIncarnation: (machine: SimulatedNode<T>) => number;
  private readonly observer: ProcessObserver;
  private requestsSoFar = 0;
  /** The node whose process has been called, and has not returned; -1 if there is none. */
  stepping: NodeIndex = -1;
  /** The node whose step is still pending after its call has returned, and the input of that step. */
  private unsettled: { readonly machine: SimulatedNode<T>; readonly input: Input<T> | null } | null = null;

  constructor({
    world,
    network,
    executor,
    readyList,
    outbox,
    nextIncarnation,
    observer,
  }: EventDispatcherParts<T>) {
    this.world = world;
    this.network = network;
    this.executor = executor;
    this.readyList = readyList;
    this.outbox = outbox;
    this.nextIncarnation = nextIncarnation;
    this.observer = observer;
  }

  /** Whether a program's step is pending. Nothing else may happen until {@link settle} has been called. */
  get isUnsettled(): boolean {
    return this.unsettled !== null;
  }

  /** Completes the pending step, and performs its effects. */
  settle(): void {
    if (this.unsettled === null) throw new Error('there is no pending step');
    const { machine, input } = this.unsettled;
    this.unsettled = null;
    let after = machine.state;
    try {
      after = machine.program?.settled(after);
    } catch (error) {
      this.reportError(machine, error);
      return;
    }
    this.executor.completeStep(machine, after, input);
  }

  /**
   * Handles one input from a node's inbox, and returns whether there was one. These inputs take precedence
   * over the event queue.
   */
  takeWaiting(): boolean {
    for (let event = this.readyList.next(); event !== null; event = this.readyList.next()) {
      if (this.take(this.world.machine(event.node), event)) return true;
    }
    return false;
  }

  /** Handles the arrival of a message or request. Returns false if it was queued because the node is busy. */
  arrive(event: WorldEvent<T>): boolean {
    const machine = this.world.machine(event.node);
    if (!machine.up || (event.from >= 0 && this.network.wasCutInFlight(event))) {
      this.drop(event, machine.up ? 'cut' : 'down');
      return true;
    }
    if (machine.busy) {
      machine.enqueue(event);
      return false;
    }
    return this.take(machine, event);
  }

  /** Handles a timer event that is due. Returns whether the timer fired now. */
  timerDue(event: WorldEvent<T>): boolean {
    const machine = this.world.machine(event.node);
    const slot = machine.timers[event.number];
    if (slot === undefined || slot.queued !== event) {
      this.world.pool.release(event);
      return false;
    }
    slot.queued = null;
    if (!slot.armed) {
      this.world.pool.release(event);
      return false;
    }
    if (slot.deadline > event.time) {
      // The timer was restarted in the meantime, so requeue the event for the new deadline.
      event.time = slot.deadline;
      slot.queued = event;
      this.world.queue.push(event);
      return false;
    }
    slot.armed = false;
    event.stamp = slot.generation;
    if (machine.busy) {
      machine.enqueue(event);
      return false;
    }
    return this.take(machine, event);
  }

  /**
   * Powers a node on. Returns false if the event is stale, because the node has started or stopped since it
   * was scheduled.
   */
  powerOn(event: WorldEvent<T>): boolean {
    const { world } = this;
    const machine = world.machine(event.node);
    const stale = event.number !== machine.run || machine.up;
    world.pool.release(event);
    if (stale) return false;
    world.handle(START, machine.index, 0, machine.starts);
    if (machine.starts > 0) world.counts.restarts += 1;
    machine.up = true;
    machine.isKilled = false;
    machine.run += 1;
    machine.starts += 1;
    machine.isDownForFullDisk = false;
    const incarnation = this.nextIncarnation(machine);
    const { version } = machine;
    if (version !== null) {
      version.running = version.installed;
      version.isChanging &&= version.isMigration;
    }
    if (world.recorder !== null) {
      world.recorder.begin('start', {
        node: machine.name,
        disk: machine.disk.kind,
        incarnation,
        ...(version?.isMigration === false && { version: version.running }),
      });
    }
    this.observer.nodeStarted();
    world.hooks.start(machine.index, machine.disk);
    world.conditionsChanged();
    const outbox = this.beginStep(machine, null);
    let state: T['State'];
    try {
      const now = machine.clock.read(world.now);
      state = machine.process.start(machine.index, machine.disk, incarnation, now, outbox);
    } catch (error) {
      this.reportError(machine, error);
      return true;
    }
    this.stepping = -1;
    if (machine.program === null) this.executor.completeStep(machine, state, null);
    else this.beginSettling(machine, state);
    return true;
  }

  /** Passes one input to a node that is not busy. Returns false if it was a stale timer. */
  private take(machine: SimulatedNode<T>, event: WorldEvent<T>): boolean {
    const { world } = this;
    const { recorder } = world;
    const node = machine.index;
    if (machine.groupLeft >= 0) machine.groupLeft -= 1;
    let input: Input<T>;
    if (event.kind === MESSAGE) {
      const { from, sentAt, cause, number: kind } = event;
      const message = event.payload;
      world.pool.release(event);
      world.handle(MESSAGE, node, from, world.system.digestOf(message));
      world.counts.delivered += 1;
      if (recorder !== null) {
        recorder.begin('deliver', { node: machine.name, from: recorder.name(from), sentAt, message }, cause);
      }
      world.hooks.deliver(from, node, message, sentAt, kind);
      input = { kind: 'receive', from, message };
    } else if (event.kind === TIMER) {
      const timer = event.number;
      const stale = machine.timers[timer]?.generation !== event.stamp;
      world.pool.release(event);
      if (stale) return false;
      world.handle(TIMER, node, 0, timer);
      world.counts.timers += 1;
      const name = machine.process.timers[timer] ?? '';
      if (recorder !== null)
        recorder.begin('timer', { node: machine.name, timer: name }, machine.timers[timer]?.cause);
      world.hooks.timer(node, timer);
      input = { kind: 'timer', timer, name };
    } else {
      const { from, sentAt, cause, stamp } = event;
      const body = event.payload;
      world.pool.release(event);
      world.handle(CLIENT_REQUEST, node, from, world.system.digestOf(body));
      world.counts.requests += 1;
      if (from >= 0) world.counts.delivered += 1;
      this.requestsSoFar += 1;
      const id = this.requestsSoFar;
      machine.requests.set(id, { origin: from, body, stamp });
      if (recorder !== null) {
        const origin = from < 0 ? null : recorder.name(from);
        recorder.begin('request', { node: machine.name, from: origin, id, body }, from < 0 ? 0 : cause);
      }
      world.hooks.request(node, id, body, from, sentAt);
      input = { kind: 'request', id, body };
    }
    const outbox = this.beginStep(machine, input);
    let state: T['State'];
    try {
      state = machine.process.step(machine.state, input, machine.clock.read(world.now), outbox);
    } catch (error) {
      this.reportError(machine, error);
      return true;
    }
    this.stepping = -1;
    // This is inlined on purpose, because it runs for every event.
    if (machine.program === null) this.executor.completeStep(machine, state, input);
    else this.beginSettling(machine, state);
    return true;
  }

  /**
   * Returns the outbox for a step. A program's step is pending from here on, so that it is settled even if a watchdog
   * discards the stack of its call.
   */
  private beginStep(machine: SimulatedNode<T>, input: Input<T> | null): RecordingOutbox<T> {
    const { outbox } = this;
    this.stepping = machine.index;
    outbox.timers = machine.process.timers;
    if (machine.program !== null) {
      this.unsettled = { machine, input };
      outbox.disk = diskConditionOf(machine, this.world.profile.disk.latency);
      outbox.node = machine.index;
      outbox.powerLosses = machine.host.powerLosses;
      outbox.armed = machine.armed;
      outbox.version = machine.version;
      outbox.event = this.world.events;
    }
    return outbox;
  }

  /** Leaves a program's step pending until its promises have settled, or completes it at once if there are none. */
  private beginSettling(machine: SimulatedNode<T>, state: T['State']): void {
    machine.state = state;
    if (machine.program?.goesOn(state) === false) this.settle();
  }

  /**
   * Reports an error that a process threw.
   *
   * @throws {ImpureProcessError} again, because it is a programming error and not a failure of the node
   */
  reportError(machine: SimulatedNode<T>, error: unknown): void {
    this.stepping = -1;
    this.unsettled = null;
    if (error instanceof ImpureProcessError) throw error;
    // The effects of an endless loop can be millions, and their number depends on when it was stopped.
    if (error instanceof RunawayError && machine.program === null) this.outbox.list.clear();
    this.observer.nodeCrashed(machine.index, error, this.executor.abandonStep());
  }

  private drop(event: WorldEvent<T>, why: 'cut' | 'down'): void {
    const { world } = this;
    const { recorder } = world;
    world.handle(DROP, event.node, event.from, event.kind);
    world.counts.dropped += 1;
    if (recorder !== null) {
      const from = event.from < 0 ? null : recorder.name(event.from);
      recorder.begin('drop', {
        node: recorder.name(event.node),
        from,
        why,
        ...(from !== null && { dropped: event.payload }),
      });
    }
    if (world.machine(event.node).isKilled) this.refuse(event);
    world.pool.release(event);
  }

  /** Lets the host of a killed process refuse a client's request that has reached it. */
  private refuse(event: WorldEvent<T>): void {
    const { network, world } = this;
    if (event.kind !== CLIENT_REQUEST || event.from < 0 || network.wasCutInFlight(event)) return;
    const message = world.system.refusalOf?.(event.payload);
    if (message === undefined) return;
    network.transmit(event.node, event.from, message, world.system.kindOf(message));
    world.recorder?.effect({ send: world.recorder.name(event.from), message, fate: network.fate });
  }
}
