import type { ProcessTypes } from '../../primitives/process/process.ts';
import type { SimulatedNode } from '../state/simulated-node.ts';
import type { WorldEvent } from '../state/world-event.ts';

/** A FIFO queue of the nodes that are not busy and have inputs in their inbox. */
export class ReadyList<T extends ProcessTypes> {
  private readonly machines: SimulatedNode<T>[] = [];

  /** Removes and returns the oldest input of the next ready node, or null if there is none. */
  next(): WorldEvent<T> | null {
    for (;;) {
      const machine = this.machines[0];
      if (machine === undefined) return null;
      const event = machine.up && !machine.busy ? machine.dequeue() : null;
      if (event !== null) return event;
      machine.ready = false;
      this.machines.shift();
    }
  }

  /** Recomputes whether a node is busy, and adds it to the list if it is not and has queued inputs. */
  update(machine: SimulatedNode<T>): void {
    machine.busy = machine.paused || machine.held !== null;
    if (!machine.busy && machine.inboxHead !== null && !machine.ready) {
      machine.ready = true;
      this.machines.push(machine);
    }
  }
}
