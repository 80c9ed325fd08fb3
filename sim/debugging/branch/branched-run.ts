import type { Micros } from '../../primitives/clock/micros.ts';
import type { ProcessTypes } from '../../primitives/process/process.ts';
import type { KeptPlan } from '../../world/events/agenda.ts';
import type { RunningStep, World } from '../../world/world.ts';
import type { WorldView } from '../../checks/property/world-view.ts';

/** The point at which a branch leaves its original run, and how the branch continues. */
export interface Branch {
  /** The number of the last event that the branch shares with the original run, or 0 if it shares none. */
  readonly after: number;
  /** The seed for all random choices after the branch point. */
  readonly seed: string;
  /** The branch ends with the first event after this time. */
  readonly until: Micros;
  /**
   * The faults and requests of the plan that the branch keeps. By default, active faults run their course and
   * no further fault is injected.
   */
  readonly kept?: KeptPlan;
}

/**
 * A run that diverges from the original after a given event. From there on, it draws different delays and
 * timeouts, and omits faults of the plan.
 */
export class BranchedRun<T extends ProcessTypes> {
  private readonly world: World<T>;
  private readonly branch: Branch;
  private isBranched = false;

  constructor(world: World<T>, branch: Branch) {
    this.world = world;
    this.branch = branch;
  }

  get view(): WorldView<T> {
    return this.world.view;
  }

  /** See {@link World.hasPrograms}. */
  get hasPrograms(): boolean {
    return this.world.hasPrograms;
  }

  get runningStep(): RunningStep {
    return this.world.runningStep;
  }

  /** See {@link World.unsettled}. */
  get unsettled(): boolean {
    return this.world.unsettled;
  }

  /** Handles one event. Returns false when the run is over. */
  step(): boolean {
    const { world, branch } = this;
    if (!this.isBranched && world.view.events >= branch.after) {
      world.branchOff(branch.seed, branch.kept);
      this.isBranched = true;
    }
    return world.view.now <= branch.until && world.step();
  }

  /** See {@link World.settle}. */
  settle(): void {
    this.world.settle();
  }
}
