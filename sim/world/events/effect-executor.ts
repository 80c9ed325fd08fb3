import { missing } from '../../primitives/values/missing.ts';
import { faultKey } from '../../faults/descriptor/fault-key.ts';
import type { ArmableFault } from '../../primitives/plan/fault-plan.ts';
import type { TracedAction } from '../../primitives/process/host-outbox.ts';
import type { Input, NodeIndex, ProcessTypes } from '../../primitives/process/process.ts';
import type { Network } from '../network/network.ts';
import { holdDown } from '../nodes/held-programs.ts';
import type { NodePower } from '../nodes/node-power.ts';
import type { ReadyList } from '../nodes/ready-list.ts';
import { scheduleSaved } from '../nodes/save-end.ts';
import { armTimer, disarmTimer, sendSignal } from '../nodes/timer-slot.ts';
import {
  CHANGED,
  CLEAR_TIMER,
  HALT,
  KEEP,
  LOCAL_ACTION,
  NOTE,
  PAUSE,
  PHASE,
  RESPOND,
  SAVE,
  SAVE_BEGINS,
  SAVE_ENDS,
  SEND,
  SET_TIMER,
  WAKE,
} from '../state/effects.ts';
import type { EffectList, EffectListPool, PauseInStep, RecordingOutbox } from '../state/effects.ts';
import { diskLatency, durableOf } from '../state/simulated-node.ts';
import type { ArmedFault, SimulatedNode } from '../state/simulated-node.ts';
import { DURABLE } from '../state/world-event.ts';
import type { WorldEvent } from '../state/world-event.ts';
import type { WorldState } from '../state/world-state.ts';

/** The dependencies of an {@link EffectExecutor}. */
export interface EffectExecutorParts<T extends ProcessTypes> {
  readonly world: WorldState<T>;
  readonly network: Network<T>;
  readonly power: NodePower<T>;
  readonly readyList: ReadyList<T>;
  readonly lists: EffectListPool<T>;
  readonly outbox: RecordingOutbox<T>;
  readonly isolate: (fault: ArmableFault) => void;
  readonly pause: (machine: SimulatedNode<T>, pause: PauseInStep) => void;
}

/** Performs the effects of steps in order, and holds back those after a save or a pause until it is over. */
export class EffectExecutor<T extends ProcessTypes> {
  private readonly world: WorldState<T>;
  private readonly network: Network<T>;
  private readonly power: NodePower<T>;
  private readonly readyList: ReadyList<T>;
  private readonly lists: EffectListPool<T>;
  private readonly outbox: RecordingOutbox<T>;
  private readonly isolate: (fault: ArmableFault) => void;
  private readonly pause: EffectExecutorParts<T>['pause'];

  constructor({ world, network, power, readyList, lists, outbox, isolate, pause }: EffectExecutorParts<T>) {
    this.world = world;
    this.network = network;
    this.power = power;
    this.readyList = readyList;
    this.lists = lists;
    this.outbox = outbox;
    this.isolate = isolate;
    this.pause = pause;
  }

  /**
   * Handles the result of a step. Its state is released to monitors immediately, or once its saves and
   * pauses are over.
   */
  completeStep(machine: SimulatedNode<T>, state: T['State'], input: Input<T> | null): void {
    const { list } = this.outbox;
    machine.state = state;
    if (list.waits === 0) {
      this.release(machine, input);
      if (list.length === 0) return;
    }
    this.perform(machine, list, 0, list.waits, input);
    if (machine.held === list) {
      this.outbox.list = this.lists.take();
    } else {
      list.clear();
    }
  }

  /**
   * Discards the effects of a step that has thrown, which ends the run. The trace still gets what the step has logged,
   * has done on its machine, and has tried to send, and where it has paused. Returns its notes.
   */
  abandonStep(): readonly unknown[] {
    const notes = [];
    const { list } = this.outbox;
    const { recorder } = this.world;
    for (let i = 0; i < list.length; i += 1) {
      const [op, target = missing('operand'), body] = [list.op[i], list.target[i], list.body[i]];
      if (op === PAUSE) this.recordPause(body as PauseInStep);
      if (op === NOTE) notes.push(body);
      if (recorder === null) continue;
      if (op === NOTE) recorder.effect({ note: body, discarded: true });
      else if (op === LOCAL_ACTION) recorder.effect(body as TracedAction & Readonly<Record<string, unknown>>);
      else if (op === SEND)
        recorder.effect({ send: recorder.name(target), message: body, fate: 'sent', discarded: true });
    }
    list.clear();
    return notes;
  }

  /** Completes the save in progress. Returns false if the event is stale. */
  saveDone(event: WorldEvent<T>): boolean {
    const { world } = this;
    const machine = world.machine(event.node);
    const stale = event !== machine.saving;
    world.pool.release(event);
    if (stale) return false;
    world.handle(DURABLE, machine.index, 0, machine.run);
    if (world.recorder !== null) world.recorder.begin('durable', { node: machine.name }, machine.heldSince);
    const image = machine.pendingSave;
    machine.pendingSave = undefined;
    machine.saving = null;
    machine.savingSince = -1;
    this.becameDurable(machine, image);
    // A disk counts as recovered from a slow-disk fault only when its last slow save completes.
    const recovered = machine.savingSlowly && machine.diskSlow.length === 0;
    machine.savingSlowly = false;
    if (machine.up && !machine.paused) this.performHeld(machine);
    if (recovered) world.conditionsChanged();
    return true;
  }

  /**
   * Ends a node's pause. The node then performs the effects that were held back, or handles its queued inputs.
   */
  resume(machine: SimulatedNode<T>): void {
    machine.paused = false;
    if (machine.held !== null && machine.saving === null) {
      this.performHeld(machine);
    } else {
      this.readyList.update(machine);
    }
  }

  /** Performs the remaining effects of a step, which had to wait for the save or pause before them. */
  private performHeld(machine: SimulatedNode<T>): void {
    const list = machine.held;
    if (list === null) return;
    const input = machine.heldInput;
    const waits = machine.heldWaits;
    machine.held = null;
    machine.heldInput = null;
    const { run } = machine;
    // Another fault may have prolonged the pause. The program has computed its delays without that time.
    if (list.op[machine.heldAt - 1] === PAUSE)
      list.shortenTimers(machine.heldAt, machine.clock.read(this.world.now) - machine.resumesAtReading);
    if (waits === 0) this.release(machine, input);
    this.perform(machine, list, machine.heldAt, waits, input);
    if (machine.held !== list) this.lists.release(list);
    if (machine.run === run) this.readyList.update(machine);
  }

  /** Performs effects from the index `start` on, until all are done, a save or pause blocks, or the node goes down. */
  private perform(
    machine: SimulatedNode<T>,
    list: EffectList<T>,
    start: number,
    waits: number,
    input: Input<T> | null,
  ): void {
    const { world } = this;
    const { recorder } = world;
    const { run } = machine;
    let waitsLeft = waits;
    for (let i = start; i < list.length; i += 1) {
      const target = list.target[i] ?? missing('operand');
      const body = list.body[i];
      switch (list.op[i] ?? missing('effect')) {
        case SEND:
          this.send(machine, target, body);
          break;
        case SET_TIMER: {
          const min = list.min[i] ?? missing('operand');
          const max = list.max[i] ?? missing('operand');
          const due = armTimer(world, machine, target, min, max);
          world.hooks.timerSet(machine.index, target, min, max);
          if (recorder !== null) recorder.effect({ timer: machine.process.timers[target], due });
          break;
        }
        case CLEAR_TIMER:
          disarmTimer(machine, target);
          world.hooks.timerClear(machine.index, target);
          if (recorder !== null) recorder.effect({ clear: machine.process.timers[target] });
          break;
        case RESPOND:
          this.respond(machine, target, body);
          break;
        case NOTE:
          if (recorder !== null) recorder.effect({ note: body });
          world.hooks.note(machine.index, body);
          break;
        case SAVE: {
          const latency = this.beginSave(machine, body);
          if (machine.run !== run) return;
          waitsLeft -= 1;
          if (latency > 0) {
            this.hold(machine, list, i + 1, waitsLeft, input);
            machine.pendingSave = body;
            machine.savingSince = world.now;
            scheduleSaved(world, machine, world.now + latency);
            return;
          }
          this.becameDurable(machine, body);
          if (machine.run !== run) return;
          if (waitsLeft === 0) this.release(machine, input);
          break;
        }
        case PAUSE:
          this.hold(machine, list, i + 1, waitsLeft - 1, input);
          this.recordPause(body as PauseInStep);
          this.pause(machine, body as PauseInStep);
          return;
        case KEEP:
          this.keep(machine, target, body);
          break;
        case CHANGED:
          if (machine.armed.length > 0) this.triggerArmed(machine, 'change', -1);
          break;
        case PHASE:
          this.triggerInPhase(world.machine(target));
          break;
        case WAKE:
          if (world.machine(target).up) armTimer(world, world.machine(target), 0, 0, 0);
          break;
        case LOCAL_ACTION:
          recorder?.effect(body as TracedAction & Readonly<Record<string, unknown>>);
          break;
        case HALT:
          this.power.off(machine, typeof body === 'string' ? body : '');
          return;
        default:
          throw new Error(`unknown effect ${String(list.op[i])}`);
      }
      if (machine.run !== run) return;
    }
  }

  private hold(
    machine: SimulatedNode<T>,
    list: EffectList<T>,
    at: number,
    waits: number,
    input: Input<T> | null,
  ): void {
    machine.held = list;
    machine.heldAt = at;
    machine.heldSince = this.world.events;
    machine.heldWaits = waits;
    machine.heldInput = input;
    machine.busy = true;
  }

  private recordPause({ fault, where }: PauseInStep): void {
    const { counts, recorder } = this.world;
    counts.faults.set('pause', (counts.faults.get('pause') ?? 0) + 1);
    recorder?.effect({ fired: fault, where });
  }

  /** Starts a save, and returns its latency. An armed fault or a full disk may take the node down instead. */
  private beginSave(machine: SimulatedNode<T>, image: T['Durable']): number {
    const { world } = this;
    world.counts.saves += 1;
    if (machine.armed.length > 0 && this.triggerArmed(machine, 'save', -1)) return 0;
    // A program gets an error from its write instead, and keeps running.
    if (machine.diskFull > 0 && machine.program === null) {
      world.counts.crashes += 1;
      machine.isDownForFullDisk = true;
      this.power.off(machine, 'disk full');
      return 0;
    }
    const latency = machine.groupLeft >= 0 ? 0 : this.beginWrite(machine);
    if (world.recorder !== null) world.recorder.effect({ save: latency });
    world.hooks.saving(machine.index, image);
    return latency;
  }

  /** Starts a save that shares no earlier one, and returns its latency. */
  private beginWrite(machine: SimulatedNode<T>): number {
    const { disk } = this.world.profile;
    machine.savingSlowly = machine.diskSlow.length > 0;
    const [min, max] = diskLatency(machine, disk.latency);
    const latency = min === max ? min : machine.diskStream.int(min, max);
    if (latency > 0 && disk.groupCommit === true && machine.program === null)
      machine.groupLeft = machine.inboxLength;
    return latency;
  }

  /**
   * Applies {@link HostOutbox.keep}: replaces the durable image of all nodes on the host, without blocking.
   */
  private keep(machine: SimulatedNode<T>, moment: number, image: T['Durable']): void {
    for (const each of machine.host.nodes) each.disk = { kind: 'durable', durable: image };
    if (moment === SAVE_BEGINS) this.world.counts.saves += 1;
    if (machine.armed.length === 0) return;
    if (moment === SAVE_BEGINS) this.triggerArmed(machine, 'save', -1);
    else if (moment === SAVE_ENDS) this.triggerArmed(machine, 'saved', -1);
  }

  private becameDurable(machine: SimulatedNode<T>, image: T['Durable']): void {
    const before = durableOf(machine.disk);
    machine.disk = { kind: 'durable', durable: image };
    this.world.hooks.durable(machine.index, before, image);
    if (machine.armed.length > 0) this.triggerArmed(machine, 'saved', -1);
  }

  private release(machine: SimulatedNode<T>, input: Input<T> | null): void {
    const before = machine.released;
    const after = machine.state;
    machine.released = after;
    if (this.world.recorder !== null && before !== after) {
      const change = this.world.system.roleChange?.(machine.index, before, after);
      if (change !== undefined) this.world.recorder.effect(change);
    }
    this.world.hooks.step(machine.index, before, after, input);
  }

  private send(machine: SimulatedNode<T>, to: NodeIndex, payload: T['Message'] | T['Response']): void {
    const { world } = this;
    const kind = world.system.kindOf(payload);
    this.network.transmit(machine.index, to, payload, kind);
    if (world.recorder !== null) {
      const { fate } = this.network;
      world.recorder.effect({ send: world.recorder.name(to), message: payload, fate });
    }
    if (machine.armed.length > 0) this.triggerArmed(machine, 'send', kind);
  }

  private respond(machine: SimulatedNode<T>, id: number, body: T['Response']): void {
    const { world } = this;
    const origin = machine.requests.get(id)?.origin ?? this.takeOverRequest(machine, id);
    if (origin === undefined) return;
    machine.requests.delete(id);
    world.counts.responses += 1;
    if (world.recorder !== null) world.recorder.effect({ respond: id, body });
    world.hooks.respond(machine.index, id, body, origin);
    if (origin >= 0) this.send(machine, origin, body);
    else world.markOutcome(id, body);
  }

  /**
   * Takes over a pending request that another node received, and returns its origin. Returns undefined if it
   * is not pending.
   */
  private takeOverRequest(machine: SimulatedNode<T>, id: number): NodeIndex | undefined {
    const { machines, orphans } = this.world;
    const receiver = machines.find(({ requests }) => requests.has(id));
    const origin = receiver?.requests.get(id)?.origin;
    if (receiver?.requests.delete(id) === true) return origin;
    const orphan = orphans.get(id);
    // A restarted node cannot respond to its own earlier requests, because it lost them in the crash.
    if (orphan === undefined || orphan.node === machine.index) return undefined;
    orphans.delete(id);
    return orphan.origin;
  }

  /**
   * Completes the faults whose session phase has been reached. The database has already closed connections
   * itself, but a kill must still be sent.
   */
  private triggerInPhase(machine: SimulatedNode<T>): void {
    const { world } = this;
    const due = machine.armed.filter(({ left }) => left === 0);
    machine.armed = machine.armed.filter(({ left }) => left > 0);
    for (const { fault } of due) {
      const name = fault.kind === 'crash' ? 'crash' : faultKey(fault);
      world.counts.faults.set(name, (world.counts.faults.get(name) ?? 0) + 1);
      world.recorder?.effect({ fired: fault });
      if (fault.kind === 'crash') sendSignal(world, machine, fault.signal);
      world.hooks.fault(fault, false);
    }
  }

  /**
   * Counts a save or send for the node's faults that wait for such a trigger, and injects those that are now
   * due. Returns whether one took the node down.
   */
  private triggerArmed(machine: SimulatedNode<T>, on: ArmedFault['on'], kind: number): boolean {
    const triggered = machine.armed.filter((armed) => countsDown(armed, on, kind));
    if (triggered.length === 0) return false;
    machine.armed = machine.armed.filter((armed) => !triggered.includes(armed));
    const { world } = this;
    for (const { fault, isTaken = false } of triggered) {
      if (fault.kind !== 'crash') {
        this.isolate(fault);
        continue;
      }
      world.counts.faults.set('crash', (world.counts.faults.get('crash') ?? 0) + 1);
      if ((isTaken && fault.signal !== undefined) || sendSignal(world, machine, fault.signal)) {
        holdDown(world, machine, fault);
        world.hooks.fault(fault, false);
        continue;
      }
      this.power.crash(machine, fault.for, fault.signal);
      world.hooks.fault(fault, false);
      // The node is down, so no other armed fault can affect it.
      return true;
    }
    return false;
  }
}

/**
 * Counts a save or send for one fault that waits for its n-th such event, and returns whether the fault is
 * now due.
 */
function countsDown(armed: ArmedFault, on: ArmedFault['on'], kind: number): boolean {
  if (armed.on !== on || (armed.messageKind >= 0 && armed.messageKind !== kind)) return false;
  armed.left -= 1;
  return armed.left <= 0;
}
