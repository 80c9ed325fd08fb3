import type { Micros } from '../../clock/micros.ts';
import type { ProcessTypes } from '../../process/process.ts';
import { diskLatency } from '../state/machine.ts';
import type { Machine } from '../state/machine.ts';
import { DURABLE } from '../state/world-event.ts';
import type { WorldState } from '../state/world-state.ts';

/** Has the save under way end at a time. An earlier event for its end is out of date, and stays in the queue. */
export function scheduleSaved<T extends ProcessTypes>(
  world: WorldState<T>,
  machine: Machine<T>,
  at: Micros,
): void {
  machine.saving = world.pool.take(at, DURABLE, machine.index);
  world.queue.push(machine.saving);
}

/** A disk is faster again: the save under way takes no longer than one that begins now, or else it would outlast the fault. */
export function hastenSave<T extends ProcessTypes>(world: WorldState<T>, machine: Machine<T>): void {
  const [, longest] = diskLatency(machine, world.profile.disk.latency);
  const latest = world.now + longest;
  if (machine.saving !== null && machine.saving.time > latest) scheduleSaved(world, machine, latest);
}
