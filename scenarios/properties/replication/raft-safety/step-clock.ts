import type { Micros } from '../../../../core/process/process.ts';
import type { View } from '../../cluster.ts';

/**
 * Provides the local time at which a node began the step that is now completing. A step reads the clock at
 * its start, but monitors see it only after its saves are durable, even if they did not include Raft's own
 * state.
 */
export class StepClock {
  private readonly view: View;
  /** By node: the local time at which the first save of its current step began. */
  private readonly beganAt: (Micros | undefined)[] = [];
  /** By node: the true time at which its last save became durable. */
  private readonly durableAt: (Micros | undefined)[] = [];

  constructor(view: View) {
    this.view = view;
  }

  /**
   * Records the start of a save. If the node's previous save has just become durable without completing the
   * step, both belong to the same step.
   */
  onSaving(node: number): void {
    if (this.beganAt[node] !== undefined && this.durableAt[node] === this.view.now) return;
    this.beganAt[node] = this.view.localClock(node);
  }

  /** Records that a node's save has become durable. */
  onDurable(node: number): void {
    this.durableAt[node] = this.view.now;
  }

  /** Forgets the start time of a node's step once that step has completed. */
  onRelease(node: number): void {
    this.beganAt[node] = undefined;
  }

  /** Returns the local time at which the node began the step that is now completing. */
  of(node: number): Micros {
    const beganAt = this.durableAt[node] === this.view.now ? this.beganAt[node] : undefined;
    return beganAt ?? this.view.localClock(node);
  }
}
