import type { Micros } from '../../primitives/clock/micros.ts';
import type { ProcessTypes } from '../../primitives/process/process.ts';
import type { RunSpan, System } from '../spec/system.ts';
import type { WorldView } from '../../checks/property/world-view.ts';

/** Detects a system that makes no progress during the recovery. */
export class StallWatch<T extends ProcessTypes> {
  /** True time of the next check; infinite without a limit. */
  dueAt: Micros = Infinity;
  private readonly system: System<T>;
  private readonly view: WorldView<T>;
  private readonly limit: Micros;
  private progress = NaN;

  constructor(system: System<T>, span: RunSpan, view: WorldView<T>) {
    this.system = system;
    this.view = view;
    this.limit = span.stall ?? Infinity;
    if (span.stall !== undefined) this.dueAt = span.chaos;
  }

  /** Performs the check that is due. Returns true if there has been no progress since the previous one. */
  check(): boolean {
    const progress = this.system.progress?.(this.view) ?? NaN;
    const stalled = progress === this.progress;
    this.progress = progress;
    this.dueAt += this.limit;
    return stalled;
  }
}
