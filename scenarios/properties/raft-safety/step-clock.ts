import type { Micros } from '../../../core/process/process.ts';
import type { View } from '../cluster.ts';

/**
 * Provides the local time at which the step that is being released was taken. A step that saves is released
 * later than it read the clock, even if the saves did not include Raft's own state.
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
   * Records the start of a save. It belongs to the same step if the previous save has just completed without
   * a release.
   */
  onSaving(node: number): void {
    if (this.beganAt[node] !== undefined && this.durableAt[node] === this.view.now) return;
    this.beganAt[node] = this.view.localClock(node);
  }

  /** Records that a node's save has become durable. */
  onDurable(node: number): void {
    this.durableAt[node] = this.view.now;
  }

  /** Forgets the start time of a step that has been released. */
  onRelease(node: number): void {
    this.beganAt[node] = undefined;
  }

  /** Returns the local time at which the step that is being released was taken. */
  of(node: number): Micros {
    const beganAt = this.durableAt[node] === this.view.now ? this.beganAt[node] : undefined;
    return beganAt ?? this.view.localClock(node);
  }
}
