import type { Micros } from '../clock/micros.ts';
import type { ProcessTypes } from '../process/process.ts';
import type { KeptPlan } from '../world/events/agenda.ts';
import type { World } from '../world/world.ts';
import type { WorldView } from '../property/world-view.ts';

/** Where a run is left, and how it goes on from there. */
export interface Branch {
  /** Number of the last event that is as in the run itself; 0: none. */
  readonly after: number;
  /** From which all later random choices are drawn. */
  readonly seed: string;
  /** The first event after this time is the last. */
  readonly until: Micros;
  /** What goes on of the plan. Absent: its faults do as long as they act, and no further one strikes. */
  readonly kept?: KeptPlan;
}

/** A run that goes another way after one of its events: with other delays and timeouts, and without faults of its plan. */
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
