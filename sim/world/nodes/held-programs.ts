import type { Fault } from '../../primitives/plan/fault-plan.ts';
import type { ProcessTypes } from '../../primitives/process/process.ts';
import type { SimulatedNode } from '../state/simulated-node.ts';
import type { WorldState } from '../state/world-state.ts';
import { armTimer, disarmTimer, sendSignal } from './timer-slot.ts';

/*
 * A program that a signal has ended restarts by itself. Two timers of its process let a crash keep it down instead: `hold`
 * suspends its restarts, and `release` starts it.
 */

/** Keeps a program down after the signal of a crash, if the crash says so. */
export function holdDown<T extends ProcessTypes>(
  world: WorldState<T>,
  machine: SimulatedNode<T>,
  crash: Fault,
): void {
  if (crash.kind !== 'crash' || crash.stays === undefined || !sendSignal(world, machine, 'hold')) return;
  const release = machine.process.timers.indexOf('release');
  disarmTimer(machine, release);
  machine.heldUntil =
    crash.for === undefined ? Infinity : armTimer(world, machine, release, crash.for, crash.for);
}

/** Starts a program that a crash keeps down. Returns false if there is none. */
export function releaseHeld<T extends ProcessTypes>(
  world: WorldState<T>,
  machine: SimulatedNode<T>,
): boolean {
  if (machine.heldUntil <= world.now) return false;
  machine.heldUntil = 0;
  return sendSignal(world, machine, 'release');
}
