import { SECOND } from '../../clock/micros.ts';
import type { Micros } from '../../clock/micros.ts';
import type { NodeIndex, ProcessTypes } from '../../process/process.ts';
import { PROBES } from '../state/world-event.ts';
import type { WorldEvent } from '../state/world-event.ts';
import type { WorldState } from '../state/world-state.ts';
import type { Additions } from './additions.ts';

/**
 * The requests that monitors send to see whether a system has recovered. A monitor is woken when the next event has
 * already left the queue, so it cannot insert an earlier one. Its requests therefore wait for an event that recurs
 * in every second of the recovery.
 */
export class Probes<T extends ProcessTypes> {
  private readonly world: WorldState<T>;
  private readonly waiting: { readonly node: NodeIndex; readonly body: T['Request'] }[] = [];

  constructor(world: WorldState<T>) {
    this.world = world;
  }

  startAt(at: Micros): void {
    this.world.queue.push(this.world.pool.take(at, PROBES, 0));
  }

  add(node: NodeIndex, body: T['Request']): void {
    this.waiting.push({ node, body });
  }

  /** Handles the recurring event. */
  send(event: WorldEvent<T>, additions: Additions<T>): void {
    for (const { node, body } of this.waiting.splice(0)) additions.request(node, body);
    event.time += SECOND;
    this.world.queue.push(event);
  }
}
