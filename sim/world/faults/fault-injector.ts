import type { Micros } from '../../primitives/clock/micros.ts';
import type { FaultEffect, LinksEffect } from '../../faults/descriptor/fault-effect.ts';
import { faultKey } from '../../faults/descriptor/fault-key.ts';
import { descriptorOf, effectOf, stoppedNode } from '../../faults/fault-table.ts';
import type { ReachedState } from '../../primitives/plan/awaited-state.ts';
import type { AnyTrigger, ArmableFault, Fault, LinkRef, NodeRef } from '../../primitives/plan/fault-plan.ts';
import type { Disk, ProcessTypes } from '../../primitives/process/process.ts';
import { digestOfText } from '../../primitives/values/rolling-hash.ts';
import { traceLine } from '../../primitives/values/trace-line.ts';
import { holdDown, releaseHeld } from '../nodes/held-programs.ts';
import type { NodePower } from '../nodes/node-power.ts';
import { sendSignal, setDrift, stopClock } from '../nodes/timer-slot.ts';
import type { PauseInStep } from '../state/effects.ts';
import { durableOf } from '../state/simulated-node.ts';
import type { SimulatedNode } from '../state/simulated-node.ts';
import { FAULT, FAULT_END, FLAP, RECOVERY, RESUME } from '../state/world-event.ts';
import type { WorldEvent } from '../state/world-event.ts';
import type { WorldState } from '../state/world-state.ts';
import { Deployment } from './deployment.ts';
import { DiskFaults } from './disk-faults.ts';
import { isWithinModel } from './fault-model.ts';
import type { FaultResolver } from './fault-resolver.ts';
import type { LinkFaults } from './link-faults.ts';
import { SignalFaults } from './signal-faults.ts';

/** A fault of the plan that has been injected, or is armed. */
interface InjectedFault {
  readonly fault: Fault;
  /** The serial number under which the link, disk or signal faults track it, or 0 if they do not. */
  serial: number;
}

/** Lets a node continue after a pause. */
interface Resumer<T extends ProcessTypes> {
  resume(machine: SimulatedNode<T>): void;
}

/** Injects the faults of the plan, and ends them. */
export class FaultInjector<T extends ProcessTypes> {
  private readonly world: WorldState<T>;
  private readonly power: NodePower<T>;
  private readonly executor: Resumer<T>;
  private readonly resolver: FaultResolver<T>;
  private readonly links: LinkFaults<T>;
  private readonly disks: DiskFaults<T>;
  private readonly signals: SignalFaults<T>;
  private readonly deployment: Deployment<T>;
  private serial = 0;
  /** The injected faults in order of injection, keyed by their index in the plan. */
  private readonly injected = new Map<number, InjectedFault>();

  constructor(
    world: WorldState<T>,
    power: NodePower<T>,
    executor: Resumer<T>,
    resolver: FaultResolver<T>,
    links: LinkFaults<T>,
  ) {
    this.world = world;
    this.power = power;
    this.executor = executor;
    this.resolver = resolver;
    this.links = links;
    this.disks = new DiskFaults<T>(world, power);
    this.signals = new SignalFaults<T>(world);
    this.deployment = new Deployment<T>(world, power);
  }

  /**
   * Whether a fault is an upgrade or downgrade that must wait, because earlier steps of the deployment are
   * not complete.
   */
  mustWait(planned: Fault): boolean {
    if (effectOf(planned).kind !== 'deploy') return false;
    const fault = this.resolver.resolve(planned);
    const effect = fault === null ? null : effectOf(fault);
    return effect?.kind === 'deploy' && this.deployment.mustWait(this.machine(effect.node), effect.version);
  }

  /** Injects or arms a fault of the plan that is due. `position` is its index in the plan. */
  inject(planned: Fault, position: number, after?: ReachedState): void {
    const { world } = this;
    const bound = after === undefined ? planned : after.bind(planned);
    const fault = bound === undefined ? null : this.resolver.resolve(bound);
    world.handle(FAULT, 0, position, fault === null ? 0 : digestOfText(traceLine(fault)));
    if (world.recorder !== null)
      world.recorder.begin('fault', {
        position,
        fault: fault ?? planned,
        ...(after && { after: after.label }),
      });
    const stopped = fault === null ? null : stoppedNode(fault);
    const exceedsModel =
      fault !== null && stopped !== null && !isWithinModel(world, fault, this.machine(stopped));
    const lastSerial = this.serial;
    if (fault === null || exceedsModel || !this.apply(fault)) {
      if (world.recorder !== null)
        world.recorder.effect({
          skipped: fault === null ? 'nobody' : exceedsModel ? 'fault model' : 'no effect',
        });
      world.hooks.faultSkipped(planned);
      return;
    }
    this.injected.set(position, { fault, serial: this.serial === lastSerial ? 0 : this.serial });
    if (isArmed(fault)) {
      world.hooks.armed(fault, planned);
      return;
    }
    this.announce(fault);
  }

  /** Injects an armed network fault whose trigger has fired. */
  isolate(fault: ArmableFault): void {
    const effect = effectOf(fault);
    if (effect.kind !== 'links')
      throw new Error(`a fault of the kind ${faultKey(fault)} cannot have a trigger`);
    this.world.recorder?.effect({ isolated: fault.node });
    this.imposeOnLinks(fault, effect);
    for (const injected of this.injected.values())
      if (injected.fault === fault) injected.serial = this.serial;
    this.announce(fault);
  }

  /** Injects an armed pause that has begun within a step. It is measured by the node's clock, which the program has read. */
  pauseInStep(machine: SimulatedNode<T>, fault: PauseInStep['fault']): void {
    const { world } = this;
    const fired = machine.armed.find((armed) => armed.fault === fault && armed.isTaken === true);
    machine.armed = machine.armed.filter((armed) => armed !== fired);
    machine.resumesAtReading = machine.clock.read(world.now) + fault.for;
    this.hold(machine, fault, machine.clock.trueTimeOf(machine.resumesAtReading));
    world.hooks.fault(fault, false);
    world.conditionsChanged();
  }

  /** Ends a fault whose duration has elapsed. Returns whether it was still active. */
  end(event: WorldEvent<T>): boolean {
    const { number: serial } = event;
    this.world.pool.release(event);
    const fault = this.disks.end(serial) ?? this.links.end(serial) ?? this.signals.end(serial);
    if (fault === null) return false;
    this.world.handle(FAULT_END, 0, 0, serial);
    if (this.world.recorder !== null) this.world.recorder.begin('fault-end', { fault });
    this.world.hooks.fault(fault, true);
    this.world.conditionsChanged();
    return true;
  }

  /** Ends all active and armed faults of the plan, except for those at the `kept` indexes. */
  endAllBut(kept: ReadonlySet<number>): void {
    for (const [position, injected] of this.injected)
      if (!kept.has(position)) this.endEarly(position, injected);
    this.world.conditionsChanged();
  }

  /**
   * Toggles a flapping link or node. The event's `stamp` is 1 if it goes down. Returns whether the fault is
   * still active.
   */
  flap(event: WorldEvent<T>): boolean {
    const down = event.stamp === 1;
    const { number: serial } = event;
    this.world.pool.release(event);
    const turn = this.links.flap(serial, down);
    if (turn === null) return false;
    const { fault, next } = turn;
    this.world.handle(FLAP, 0, down ? 1 : 0, serial);
    if (this.world.recorder !== null) this.world.recorder.begin('flap', { fault, down });
    this.scheduleFlap(serial, !down, next);
    this.world.conditionsChanged();
    return true;
  }

  /** Ends a node's pause unless the event is stale. Returns whether it did. */
  resume(event: WorldEvent<T>): boolean {
    const machine = this.world.machine(event.node);
    const due = machine.paused && machine.run === event.number && machine.pausedUntil <= this.world.now;
    this.world.pool.release(event);
    if (!due || this.extendPause(machine)) return false;
    this.world.handle(RESUME, machine.index, 0, 0);
    const continuesStep = machine.held !== null && machine.saving === null;
    this.world.recorder?.begin('resume', { node: machine.name }, continuesStep ? machine.heldSince : 0);
    this.endPause(machine);
    this.world.conditionsChanged();
    return true;
  }

  /** Starts the recovery: disarms and heals all faults, and resumes and restarts all nodes. */
  recover(event: WorldEvent<T>): void {
    this.world.pool.release(event);
    this.world.handle(RECOVERY, 0, 0, 0);
    if (this.world.recorder !== null) this.world.recorder.begin('recovery', {});
    for (const machine of this.world.machines) machine.armed = [];
    this.healAll();
    this.world.conditionsChanged();
  }

  /** Counts a fault that has taken effect, and notifies the monitors. */
  private announce(fault: Fault): void {
    const { world } = this;
    const key = faultKey(fault);
    world.counts.faults.set(key, (world.counts.faults.get(key) ?? 0) + 1);
    world.hooks.fault(fault, false);
    world.conditionsChanged();
  }

  private endEarly(position: number, { fault, serial }: InjectedFault): void {
    const ended = this.disks.end(serial) ?? this.links.end(serial) ?? this.signals.end(serial);
    if (ended !== null) this.world.hooks.fault(ended, true);
    if (!('node' in fault)) return;
    const machine = this.machine(fault.node);
    machine.armed = machine.armed.filter((armed) => armed.fault !== fault);
    for (const each of machine.host.nodes) if (each.pause === fault) this.endPause(each);
    if (effectOf(fault).kind === 'drift') setDrift(this.world, machine, machine.ownPpm);
    if (this.lastToStop(machine.name) !== position) return;
    if (machine.up) releaseHeld(this.world, machine);
    else if (machine.starts > 0) this.power.scheduleStart(machine, this.world.now);
  }

  /** Returns the plan index of the last fault that took a node down. */
  private lastToStop(node: string): number | undefined {
    const stopping = [...this.injected].filter(
      ([, { fault }]) => stoppedNode(fault) === node && effectOf(fault).kind !== 'fullDisk',
    );
    return stopping.at(-1)?.[0];
  }

  /** Applies a resolved fault. Returns false if it has no effect. */
  private apply(fault: Fault): boolean {
    if (isArmed(fault)) return this.arm(this.machine(fault.node), fault);
    const effect = effectOf(fault);
    const needsProgram = descriptorOf(fault).scope === 'programs';
    if (needsProgram && 'node' in fault && this.machine(fault.node).program === null) return false;
    if (effect.kind === 'links') this.imposeOnLinks(fault, effect);
    else if (effect.kind === 'heal') this.heal(effect.target);
    else return this.applyToNode(this.machine(effect.node), fault, effect);
    return true;
  }

  private applyToNode(machine: SimulatedNode<T>, fault: Fault, effect: NodeEffect): boolean {
    const { world } = this;
    switch (effect.kind) {
      case 'crash':
        if (!machine.up) return false;
        if (sendSignal(world, machine, effect.signal)) holdDown(world, machine, fault);
        else this.power.crash(machine, durationOf(fault), effect.signal);
        return true;
      case 'start':
        if (machine.up) return releaseHeld(world, machine);
        this.power.scheduleStart(machine, world.now);
        return true;
      case 'deploy':
        return this.deployment.change(machine, effect.version);
      case 'pause':
        return this.pause(machine, fault, effect);
      case 'drift':
        setDrift(world, machine, effect.ppm);
        return true;
      case 'slowDisk':
      case 'fullDisk':
      case 'failingDisk':
        this.disks.impose(this.begin(fault), fault, effect, machine);
        return true;
      case 'loseDisk':
        world.lostDisks += 1;
        if (machine.up) this.power.crash(machine, undefined);
        // Invalidate any start that is already scheduled, because `for` counts from now.
        for (const each of machine.host.nodes) {
          each.run += 1;
          each.disk = effect.disk === 'blank' ? { kind: 'blank' } : corruptDisk(each);
        }
        if (machine.starts > 0) this.power.scheduleStart(machine, world.now + effect.for);
        return true;
      case 'redeliver':
        return machine.up && machine.program === null && this.links.redeliver(machine.index, effect.messages);
      case 'signals':
        if (!machine.up || !sendSignal(world, machine, effect.begin)) return false;
        this.signals.add({ serial: this.begin(fault), fault, effect, machine });
        return true;
      case 'endConnection':
        return machine.up && sendSignal(world, machine, effect.signal);
    }
  }

  private imposeOnLinks(fault: Fault, effect: LinksEffect): void {
    const serial = this.begin(fault);
    this.links.impose(serial, fault, effect);
    if (effect.cycle !== undefined) this.scheduleFlap(serial, false, effect.cycle.down);
  }

  /** Assigns a serial number to a lasting fault, and schedules its end if it has a duration. */
  private begin(fault: Fault): number {
    this.serial += 1;
    const duration = durationOf(fault);
    if (duration !== undefined) {
      const event = this.world.pool.take(this.world.now + duration, FAULT_END, 0);
      event.number = this.serial;
      this.world.queue.push(event);
    }
    return this.serial;
  }

  private scheduleFlap(serial: number, down: boolean, after: Micros): void {
    const event = this.world.pool.take(this.world.now + after, FLAP, 0);
    event.number = serial;
    event.stamp = down ? 1 : 0;
    this.world.queue.push(event);
  }

  private arm(machine: SimulatedNode<T>, fault: Armed): boolean {
    const { when } = fault;
    if (!machine.up || (when.on === 'clock' && machine.program?.pausesInStep !== true)) return false;
    const on = (when.on === 'save' ? when.of : when.on === 'send' ? when.phase : undefined) ?? when.on;
    machine.armed.push({ fault, on, messageKind: this.messageKind(when), left: when.n });
    return true;
  }

  private messageKind(when: AnyTrigger): number {
    if (when.on !== 'send' || when.message === undefined) return -1;
    const kind = this.world.system.messageKinds.indexOf(when.message);
    if (kind < 0) throw new Error(`the plan names a kind of message that does not exist: ${when.message}`);
    return kind;
  }

  private pause(
    machine: SimulatedNode<T>,
    fault: Fault,
    effect: FaultEffect & { readonly kind: 'pause' },
  ): boolean {
    if (!machine.up) return false;
    const until = this.world.now + effect.for;
    const stops = effect.stopsClock && machine.clock.resumesAt < until;
    if (stops) stopClock(this.world, machine, until);
    // A machine is suspended with all its nodes.
    const hit = effect.stopsClock ? machine.host.nodes.filter(({ up }) => up) : [machine];
    // A longer pause that is already active continues, although its clock may have been stopped above.
    const held = hit.filter(({ paused, pausedUntil }) => !paused || pausedUntil < until);
    for (const each of held) this.hold(each, fault, until);
    return stops || held.length > 0;
  }

  private hold(machine: SimulatedNode<T>, fault: Fault, until: Micros): void {
    machine.paused = true;
    machine.pausedUntil = until;
    machine.pause = fault;
    machine.busy = true;
    const event = this.world.pool.take(until, RESUME, machine.index);
    event.number = machine.run;
    this.world.queue.push(event);
  }

  /** Keeps a node paused whose program has read a time that its clock has not reached yet. Returns whether it did. */
  private extendPause(machine: SimulatedNode<T>): boolean {
    const { clock, pause, resumesAtReading } = machine;
    if (pause === null || clock.read(this.world.now) >= resumesAtReading) return false;
    this.hold(machine, pause, clock.trueTimeOf(resumesAtReading));
    return true;
  }

  private endPause(machine: SimulatedNode<T>): void {
    if (machine.clock.isStopped(this.world.now)) stopClock(this.world, machine, this.world.now);
    if (this.extendPause(machine)) return;
    // Report the end before the node resumes, so that no monitor sees a step of a paused node.
    const { pause, host } = machine;
    const isLast = !host.nodes.some((each) => each !== machine && each.pause === pause);
    if (pause !== null && isLast) this.world.hooks.fault(pause, true);
    machine.pause = null;
    this.executor.resume(machine);
  }

  private heal(target: NodeRef | LinkRef): void {
    if (target === 'all') {
      this.healAll();
      return;
    }
    for (const ended of this.links.heal(target)) this.world.hooks.fault(ended, true);
  }

  private healAll(): void {
    const { world } = this;
    const { machines } = world;
    for (const ended of this.links.heal('all')) world.hooks.fault(ended, true);
    for (const ended of this.disks.heal()) world.hooks.fault(ended, true);
    for (const ended of this.signals.heal()) world.hooks.fault(ended, true);
    for (const machine of machines) {
      if (machine.clock.ppm !== machine.ownPpm) setDrift(world, machine, machine.ownPpm);
      if (machine.paused) this.endPause(machine);
      releaseHeld(world, machine);
      if (!machine.up && machine.starts > 0) this.power.scheduleStart(machine, world.now);
    }
  }

  private machine(name: string): SimulatedNode<T> {
    return this.world.machine(this.resolver.index(name));
  }
}

/** An effect on one node. */
type NodeEffect = Extract<FaultEffect, { readonly node: NodeRef }>;

function durationOf(fault: Fault): Micros | undefined {
  return 'for' in fault ? fault.for : undefined;
}

/** Returns a node's disk after corruption. For a program, it keeps the previous content to be damaged. */
function corruptDisk<T extends ProcessTypes>(machine: SimulatedNode<T>): Disk<T> {
  return { kind: 'corrupt', ...(machine.program === null ? {} : { damaged: durableOf(machine.disk) }) };
}

type Armed = ArmableFault & { readonly when: AnyTrigger };

/** Whether a fault waits for a trigger instead of being injected immediately. */
function isArmed(fault: Fault): fault is Armed {
  return 'when' in fault && fault.when !== undefined;
}
