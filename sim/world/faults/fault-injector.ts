import type { Micros } from '../../clock/micros.ts';
import type { ArmableFault, Fault, StrikePoint } from '../../plan/fault-plan.ts';
import { endsConnection, faultKey } from '../../faults/fault-key.ts';
import type { Disk, ProcessTypes } from '../../process/process.ts';
import { Deployment } from './deployment.ts';
import { DiskFaults } from './disk-faults.ts';
import { canStop, isWithinModel } from './fault-model.ts';
import type { FaultResolver } from './fault-resolver.ts';
import type { LinkFaults } from './link-faults.ts';
import { durableOf } from '../state/machine.ts';
import type { Machine } from '../state/machine.ts';
import type { EffectExecutor } from '../events/effect-executor.ts';
import type { NodePower } from '../nodes/node-power.ts';
import { traceLine } from '../../trace/trace-line.ts';
import { digestOfText } from '../state/rolling-hash.ts';
import type { WorldState } from '../state/world-state.ts';
import { sendSignal, setDrift, stopClock } from '../nodes/timer-slot.ts';
import { FAULT, FAULT_END, FLAP, RECOVERY, RESUME } from '../state/world-event.ts';
import type { WorldEvent } from '../state/world-event.ts';

/** A fault of the plan that has struck, or waits for its moment. */
interface Struck {
  readonly fault: Fault;
  /** By which links and disks know it. */
  serial: number;
}

/** Makes the plan's faults strike, and undoes them. */
export class FaultInjector<T extends ProcessTypes> {
  private readonly world: WorldState<T>;
  private readonly power: NodePower<T>;
  private readonly executor: EffectExecutor<T>;
  private readonly resolver: FaultResolver<T>;
  private readonly links: LinkFaults<T>;
  private readonly disks: DiskFaults<T>;
  private readonly deployment: Deployment<T>;
  private serial = 0;
  /** By position in the plan, in the order in which they came. */
  private readonly struck = new Map<number, Struck>();

  constructor(
    world: WorldState<T>,
    power: NodePower<T>,
    executor: EffectExecutor<T>,
    resolver: FaultResolver<T>,
    links: LinkFaults<T>,
  ) {
    this.world = world;
    this.power = power;
    this.executor = executor;
    this.resolver = resolver;
    this.links = links;
    this.disks = new DiskFaults<T>(world, power);
    this.deployment = new Deployment<T>(world, power);
  }

  /** Whether a fault is a change of version whose turn has not come. */
  mustWait(planned: Fault): boolean {
    if (planned.kind !== 'restart' || planned.version === undefined) return false;
    const fault = this.resolver.resolve(planned);
    return fault?.kind === 'restart' && this.deployment.mustWait(this.machine(fault.node), planned.version);
  }

  /** A fault of the plan is due: `position` is its place in the plan. */
  strike(planned: Fault, position: number): void {
    const { world } = this;
    const fault = this.resolver.resolve(planned);
    world.handle(FAULT, 0, position, fault === null ? 0 : digestOfText(traceLine(fault)));
    if (world.recorder !== null) world.recorder.begin('fault', { position, fault: fault ?? planned });
    const isBeyond =
      fault !== null && canStop(fault) && !isWithinModel(world, fault, this.machine(fault.node));
    if (fault === null || isBeyond || !this.apply(fault)) {
      if (world.recorder !== null)
        world.recorder.effect({
          skipped: fault === null ? 'nobody' : isBeyond ? 'fault model' : 'no effect',
        });
      world.hooks.faultSkipped(planned);
      return;
    }
    this.struck.set(position, { fault, serial: this.serial });
    if (isArmed(fault)) {
      world.hooks.armed(fault, planned);
      return;
    }
    const name = faultKey(fault);
    world.counts.faults.set(name, (world.counts.faults.get(name) ?? 0) + 1);
    world.hooks.fault(fault, false);
    world.conditionsChanged();
  }

  /** The moment of an armed isolation has come. */
  isolate(fault: ArmableFault & { readonly kind: 'isolate' }): void {
    const { world } = this;
    if (world.recorder !== null) world.recorder.effect({ isolated: fault.node });
    this.links.impose(this.begin(fault.for), fault);
    for (const struck of this.struck.values()) if (struck.fault === fault) struck.serial = this.serial;
    world.counts.faults.set('isolate', (world.counts.faults.get('isolate') ?? 0) + 1);
    world.hooks.fault(fault, false);
    world.conditionsChanged();
  }

  /** A fault's own time is over. Returns whether it was still acting. */
  end(event: WorldEvent<T>): boolean {
    const { number: serial } = event;
    this.world.pool.release(event);
    const fault = this.disks.end(serial) ?? this.links.end(serial);
    if (fault === null) return false;
    this.world.handle(FAULT_END, 0, 0, serial);
    if (this.world.recorder !== null) this.world.recorder.begin('fault-end', { fault });
    this.world.hooks.fault(fault, true);
    this.world.conditionsChanged();
    return true;
  }

  /** Ends all faults of the plan that act or wait, but for those at these positions. */
  endAllBut(kept: ReadonlySet<number>): void {
    for (const [position, struck] of this.struck) if (!kept.has(position)) this.endEarly(position, struck);
    this.world.conditionsChanged();
  }

  /** A flapping link or node turns: `stamp` is 1 when it goes down. Returns whether it still flaps. */
  flap(event: WorldEvent<T>): boolean {
    const down = event.stamp === 1;
    const { number: serial } = event;
    this.world.pool.release(event);
    const fault = this.links.flap(serial, down);
    if (fault === null) return false;
    this.world.handle(FLAP, 0, down ? 1 : 0, serial);
    if (this.world.recorder !== null) this.world.recorder.begin('flap', { fault, down });
    this.scheduleFlap(serial, !down, down ? fault.down : fault.up);
    this.world.conditionsChanged();
    return true;
  }

  /** A pause may be over. Returns whether it was. */
  resume(event: WorldEvent<T>): boolean {
    const machine = this.world.machine(event.node);
    const due = machine.paused && machine.run === event.number && machine.pausedUntil <= this.world.now;
    this.world.pool.release(event);
    if (!due) return false;
    this.world.handle(RESUME, machine.index, 0, 0);
    if (this.world.recorder !== null) this.world.recorder.begin('resume', { node: machine.name });
    this.endPause(machine);
    this.world.conditionsChanged();
    return true;
  }

  /** Chaos is over: everything is healed, resumed and restarted, and nothing strikes any more. */
  recover(event: WorldEvent<T>): void {
    this.world.pool.release(event);
    this.world.handle(RECOVERY, 0, 0, 0);
    if (this.world.recorder !== null) this.world.recorder.begin('recovery', {});
    for (const machine of this.world.machines) machine.armed = [];
    this.healAll();
    this.world.conditionsChanged();
  }

  private endEarly(position: number, { fault, serial }: Struck): void {
    const ended = this.disks.end(serial) ?? this.links.end(serial);
    if (ended !== null) this.world.hooks.fault(ended, true);
    if (!('node' in fault)) return;
    const machine = this.machine(fault.node);
    machine.armed = machine.armed.filter((armed) => armed.fault !== fault);
    for (const each of machine.host.nodes) if (each.pause === fault) this.endPause(each);
    if (fault.kind === 'drift') setDrift(this.world, machine, machine.ownPpm);
    if (!machine.up && machine.starts > 0 && this.lastToStop(machine.name) === position)
      this.power.scheduleStart(machine, this.world.now);
  }

  /** The position of the fault that has taken a node down last. */
  private lastToStop(node: string): number | undefined {
    const stopping = [...this.struck].filter(
      ([, { fault }]) => STOPPING.has(fault.kind) && 'node' in fault && fault.node === node,
    );
    return stopping.at(-1)?.[0];
  }

  /** Lets a resolved fault act; false when it changes nothing. */
  private apply(fault: Fault): boolean {
    if (isArmed(fault)) return this.arm(this.machine(fault.node), fault);
    if (fault.kind === 'isolate' && fault.only !== undefined) {
      const machine = this.machine(fault.node);
      if (machine.program === null) return false;
      if (endsConnection(fault)) return machine.up && sendSignal(this.world, machine, faultKey(fault));
    }
    switch (fault.kind) {
      case 'isolate':
      case 'partition':
      case 'cut':
      case 'clog':
      case 'slow':
      case 'lossy':
      case 'duplicate':
        this.links.impose(this.begin(fault.for), fault);
        return true;
      case 'flap': {
        const serial = this.begin(fault.for);
        this.links.impose(serial, fault);
        this.scheduleFlap(serial, false, fault.down);
        return true;
      }
      case 'heal':
        this.heal(fault);
        return true;
      case 'crash':
        return this.crash(this.machine(fault.node), fault);
      case 'restart':
      case 'start': {
        const machine = this.machine(fault.node);
        if ('version' in fault && fault.version !== undefined)
          return this.deployment.change(machine, fault.version);
        if (machine.up) return false;
        this.power.scheduleStart(machine, this.world.now);
        return true;
      }
      case 'pause':
        return this.pause(this.machine(fault.node), fault);
      case 'drift':
        setDrift(this.world, this.machine(fault.node), fault.ppm);
        return true;
      case 'diskSlow':
      case 'diskFull':
        this.disks.impose(this.begin(fault.for), fault, this.machine(fault.node));
        return true;
      case 'diskWipe':
      case 'diskCorrupt': {
        const machine = this.machine(fault.node);
        if (machine.up) this.power.crash(machine, undefined);
        // What was to start it before must not do so any more: `for` counts from here.
        for (const each of machine.host.nodes) {
          each.run += 1;
          each.disk = destroyed(fault.kind, each);
        }
        if (machine.starts > 0) this.power.scheduleStart(machine, this.world.now + fault.for);
        return true;
      }
      default: {
        const never: never = fault;
        throw new Error(`unknown fault ${JSON.stringify(never)}`);
      }
    }
  }

  /** Numbers a fault that lasts, and schedules its end if it has one. */
  private begin(lasting: Micros | undefined): number {
    this.serial += 1;
    if (lasting !== undefined) {
      const event = this.world.pool.take(this.world.now + lasting, FAULT_END, 0);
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

  private crash(machine: Machine<T>, fault: Fault & { readonly kind: 'crash' }): boolean {
    if (!machine.up) return false;
    if (!sendSignal(this.world, machine, fault.signal)) this.power.crash(machine, fault.for);
    return true;
  }

  private arm(machine: Machine<T>, fault: Armed): boolean {
    if (!machine.up) return false;
    const { when } = fault;
    const on = (when.on === 'save' ? when.of : when.on === 'send' ? when.phase : undefined) ?? when.on;
    machine.armed.push({ fault, on, messageKind: this.messageKind(when), left: when.n });
    return true;
  }

  private messageKind(when: StrikePoint): number {
    if (when.on !== 'send' || when.message === undefined) return -1;
    const kind = this.world.system.messageKinds.indexOf(when.message);
    if (kind < 0) throw new Error(`the plan names a kind of message that does not exist: ${when.message}`);
    return kind;
  }

  private pause(machine: Machine<T>, fault: Fault & { readonly kind: 'pause' }): boolean {
    if (!machine.up) return false;
    const until = this.world.now + fault.for;
    const stops = fault.clock === 'stopped' && machine.clock.resumesAt < until;
    if (stops) stopClock(this.world, machine, until);
    // A machine is suspended with all its nodes.
    const hit = fault.clock === 'stopped' ? machine.host.nodes.filter(({ up }) => up) : [machine];
    // A longer pause goes on; only the clock is another matter.
    const held = hit.filter(({ paused, pausedUntil }) => !paused || pausedUntil < until);
    for (const each of held) this.hold(each, fault, until);
    return stops || held.length > 0;
  }

  private hold(machine: Machine<T>, fault: Fault & { readonly kind: 'pause' }, until: Micros): void {
    machine.paused = true;
    machine.pausedUntil = until;
    machine.pause = fault;
    machine.busy = true;
    const event = this.world.pool.take(until, RESUME, machine.index);
    event.number = machine.run;
    this.world.queue.push(event);
  }

  private endPause(machine: Machine<T>): void {
    // Reported before the node continues, so that no monitor takes its next step for one of a paused node.
    const { pause, host } = machine;
    const isLast = !host.nodes.some((each) => each !== machine && each.pause === pause);
    if (pause !== null && isLast) this.world.hooks.fault(pause, true);
    machine.pause = null;
    if (machine.clock.isStopped(this.world.now)) stopClock(this.world, machine, this.world.now);
    this.executor.resume(machine);
  }

  private heal(fault: Fault & { readonly kind: 'heal' }): void {
    if (fault.target === 'all') {
      this.healAll();
      return;
    }
    for (const ended of this.links.heal(fault.target)) this.world.hooks.fault(ended, true);
  }

  private healAll(): void {
    const { world } = this;
    const { machines } = world;
    for (const ended of this.links.heal('all')) world.hooks.fault(ended, true);
    for (const ended of this.disks.heal()) world.hooks.fault(ended, true);
    for (const machine of machines) {
      if (machine.clock.ppm !== machine.ownPpm) setDrift(world, machine, machine.ownPpm);
      if (machine.paused) this.endPause(machine);
      if (!machine.up && machine.starts > 0) this.power.scheduleStart(machine, world.now);
    }
  }

  private machine(name: string): Machine<T> {
    return this.world.machine(this.resolver.index(name));
  }
}

/** The faults that take a node down. */
const STOPPING: ReadonlySet<Fault['kind']> = new Set(['crash', 'diskWipe', 'diskCorrupt']);

/** What a fault leaves of a disk. */
function destroyed<T extends ProcessTypes>(by: 'diskWipe' | 'diskCorrupt', machine: Machine<T>): Disk<T> {
  if (by === 'diskWipe') return { kind: 'blank' };
  return { kind: 'corrupt', ...(machine.program === null ? {} : { damaged: durableOf(machine.disk) }) };
}

type Armed = ArmableFault & { readonly when: StrikePoint };

/** Whether the fault does not strike at once, but waits for its moment. */
function isArmed(fault: Fault): fault is Armed {
  return (fault.kind === 'crash' || fault.kind === 'isolate') && fault.when !== undefined;
}
