import type { Micros } from '../../../sim/index.ts';
import type { ClusterMonitor, View } from '../cluster.ts';

/** Stands for the unknown event in which a paused node continues. */
const AT_RESUME = -1;

/** Dates the effects of a step. They appear only after its saves, but the node has read its clock before them. */
export class StepStarts implements ClusterMonitor {
  private readonly view: View;
  /** By node: the local time at which its last step with a save began. */
  private readonly beganAt: Micros[] = [];
  /** By node: the number of the event in which that step continues. */
  private readonly continuesIn = new Map<number, number>();

  constructor(view: View) {
    this.view = view;
  }

  /** Returns the local time at which the step began whose effects appear now. */
  startOf(node: number): Micros {
    const event = this.continuesIn.get(node);
    const continues = event === AT_RESUME || event === this.view.events;
    return (continues ? this.beganAt[node] : undefined) ?? this.view.localClock(node);
  }

  onSaving(node: number): void {
    this.beganAt[node] = this.startOf(node);
  }

  onDurable(node: number): void {
    this.continuesIn.set(node, this.view.isPaused(node) ? AT_RESUME : this.view.events);
  }

  onStop(node: number): void {
    this.continuesIn.delete(node);
  }

  /** A resumed node has completed its step by the time that the change of conditions is announced. */
  onConditions(): void {
    for (const [node, event] of this.continuesIn)
      if (event === AT_RESUME && !this.view.isPaused(node)) this.continuesIn.delete(node);
  }
}
