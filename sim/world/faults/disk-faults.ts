import type { Fault } from '../../primitives/plan/fault-plan.ts';
import type { ProcessTypes } from '../../primitives/process/process.ts';
import type { SimulatedNode } from '../state/simulated-node.ts';
import type { NodePower } from '../nodes/node-power.ts';
import { expediteSave } from '../nodes/save-end.ts';
import type { WorldState } from '../state/world-state.ts';
import type { FaultEffect } from '../../faults/descriptor/fault-effect.ts';

/** A fault's effect that slows, fills or breaks a disk for some time. */
type DiskEffect = Extract<FaultEffect, { readonly kind: 'slowDisk' | 'fullDisk' | 'failingDisk' }>;

interface ActiveDiskFault<T extends ProcessTypes> {
  readonly serial: number;
  readonly fault: Fault;
  readonly effect: DiskEffect;
  readonly machine: SimulatedNode<T>;
}

/** The active disk faults of a run. */
export class DiskFaults<T extends ProcessTypes> {
  private readonly world: WorldState<T>;
  private readonly power: NodePower<T>;
  private active: ActiveDiskFault<T>[] = [];

  constructor(world: WorldState<T>, power: NodePower<T>) {
    this.world = world;
    this.power = power;
  }

  impose(serial: number, fault: Fault, effect: DiskEffect, machine: SimulatedNode<T>): void {
    for (const each of machine.host.nodes) {
      if (effect.kind === 'fullDisk') each.diskFull += 1;
      else if (effect.kind === 'failingDisk') each.diskFailing += 1;
      else each.diskSlow.push(effect.latency);
    }
    this.active.push({ serial, fault, effect, machine });
  }

  /** Ends the fault with this serial number. Returns it, or null if it is not an active disk fault. */
  end(serial: number): Fault | null {
    const found = this.active.find((active) => active.serial === serial);
    if (found === undefined) return null;
    this.lift(found);
    return found.fault;
  }

  /** Ends all disk faults, and returns them. */
  heal(): Fault[] {
    const healed = this.active;
    for (const active of healed) this.lift(active);
    return healed.map(({ fault }) => fault);
  }

  private lift(lifted: ActiveDiskFault<T>): void {
    const { effect, machine } = lifted;
    this.active = this.active.filter((other) => other !== lifted);
    if (effect.kind === 'slowDisk') {
      for (const { diskSlow } of machine.host.nodes) diskSlow.splice(diskSlow.indexOf(effect.latency), 1);
      expediteSave(this.world, machine);
      return;
    }
    if (effect.kind === 'failingDisk') {
      for (const each of machine.host.nodes) each.diskFailing -= 1;
      return;
    }
    for (const each of machine.host.nodes) each.diskFull -= 1;
    // A node that a full disk brought down restarts when there is space again.
    if (machine.diskFull === 0 && machine.isDownForFullDisk && !machine.up) {
      this.power.scheduleStart(machine, this.world.now);
    }
  }
}
