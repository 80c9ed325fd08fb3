import type { Micros } from '../../primitives/clock/micros.ts';
import type { ProcessTypes } from '../../primitives/process/process.ts';
import { diskLatency } from '../state/simulated-node.ts';
import type { SimulatedNode } from '../state/simulated-node.ts';
import { DURABLE } from '../state/world-event.ts';
import type { WorldState } from '../state/world-state.ts';

/**
 * Schedules the completion of the save in progress. An earlier completion event becomes stale, but stays in
 * the queue.
 */
export function scheduleSaved<T extends ProcessTypes>(
  world: WorldState<T>,
  machine: SimulatedNode<T>,
  at: Micros,
): void {
  machine.saving = world.pool.take(at, DURABLE, machine.index);
  world.queue.push(machine.saving);
}

/**
 * Speeds up the save in progress after a slow-disk fault has ended, so that it takes no longer than a new
 * save.
 */
export function expediteSave<T extends ProcessTypes>(world: WorldState<T>, machine: SimulatedNode<T>): void {
  const [, longest] = diskLatency(machine, world.profile.disk.latency);
  const latest = world.now + longest;
  if (machine.saving !== null && machine.saving.time > latest) scheduleSaved(world, machine, latest);
}
