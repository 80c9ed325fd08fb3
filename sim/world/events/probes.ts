import { SECOND } from '../../primitives/clock/micros.ts';
import type { Micros } from '../../primitives/clock/micros.ts';
import type { TimedRequest } from '../../primitives/plan/fault-plan.ts';
import type { NodeIndex, ProcessTypes } from '../../primitives/process/process.ts';
import { advanceClocks } from '../nodes/timer-slot.ts';
import { PROBES } from '../state/world-event.ts';
import type { WorldEvent } from '../state/world-event.ts';
import type { WorldState } from '../state/world-state.ts';
import type { Additions } from './additions.ts';

/**
 * The requests that monitors send, and the jumps of the clocks that they make, to see whether a system recovers. A monitor is woken when the next event has
 * already left the queue, so it cannot insert an earlier one. Both therefore wait for an event that recurs
 * in every second of the recovery.
 */
export class Probes<T extends ProcessTypes> {
  /** The requests so far, as a plan would have them. */
  readonly sent: TimedRequest[] = [];
  private readonly world: WorldState<T>;
  private readonly waiting: { readonly node: NodeIndex; readonly body: T['Request'] }[] = [];
  private jump: Micros = 0;

  constructor(world: WorldState<T>) {
    this.world = world;
  }

  startAt(at: Micros): void {
    this.world.queue.push(this.world.pool.take(at, PROBES, 0));
  }

  add(node: NodeIndex, body: T['Request']): void {
    this.waiting.push({ node, body });
  }

  moveClocks(by: Micros): void {
    this.jump += by;
  }

  /** Handles the recurring event. */
  send(event: WorldEvent<T>, additions: Additions<T>): void {
    if (this.jump > 0) advanceClocks(this.world, this.jump);
    this.jump = 0;
    for (const { node, body } of this.waiting.splice(0)) {
      additions.request(node, body);
      this.sent.push({ at: event.time, node: this.world.machine(node).name, body });
    }
    event.time += SECOND;
    this.world.queue.push(event);
  }
}
