import type { FaultEffect } from '../../faults/descriptor/fault-effect.ts';
import type { Fault } from '../../primitives/plan/fault-plan.ts';
import type { ProcessTypes } from '../../primitives/process/process.ts';
import { sendSignal } from '../nodes/timer-slot.ts';
import type { SimulatedNode } from '../state/simulated-node.ts';
import type { WorldState } from '../state/world-state.ts';

interface ActiveSignalFault<T extends ProcessTypes> {
  readonly serial: number;
  readonly fault: Fault;
  readonly effect: Extract<FaultEffect, { readonly kind: 'signals' }>;
  readonly machine: SimulatedNode<T>;
}

/** The active faults that begin and end with a signal. Like pauses, those that overlap on a node last until the latest end. */
export class SignalFaults<T extends ProcessTypes> {
  private readonly world: WorldState<T>;
  private active: readonly ActiveSignalFault<T>[] = [];

  constructor(world: WorldState<T>) {
    this.world = world;
  }

  /** Records a fault whose first signal has been sent. */
  add(fault: ActiveSignalFault<T>): void {
    this.active = [...this.active, fault];
  }

  /** Ends the fault with this serial number. Returns it, or null if it is not one of these. */
  end(serial: number): Fault | null {
    const found = this.active.find((active) => active.serial === serial);
    if (found === undefined) return null;
    const { machine, effect, fault } = found;
    this.active = this.active.filter((other) => other !== found);
    const isLast = !this.active.some((other) => other.machine === machine && other.effect.end === effect.end);
    if (isLast && machine.up) sendSignal(this.world, machine, effect.end);
    return fault;
  }

  /** Ends all these faults, and returns them. */
  heal(): readonly Fault[] {
    return this.active.flatMap(({ serial }) => this.end(serial) ?? []);
  }
}
