import { BranchedRun, TrialWatch, createWorld } from '../../sim/index.ts';
import type { ProcessTypes, RunSpec, SystemInput, Trial, TrialOutcome, World } from '../../sim/index.ts';
import type { ClientTerms } from '../../sim/checks/service/client-waits.ts';
import type { YieldNow } from '../host/slices.ts';
import { inSlices } from '../run/run-world.ts';
import { snapshotOf } from './snapshot.ts';
import type { Restore } from './snapshot.ts';

/** The number of branch points that keep their worlds. A search alternates between a few. */
const MAX_CHECKPOINTS = 8;

/** The world of a trial, which checks no property. */
interface TrialWorld {
  readonly world: World<ProcessTypes>;
  readonly watch: TrialWatch;
}

/** A world that can return to the event `after` of its input's run. */
interface Checkpoint extends TrialWorld {
  readonly input: SystemInput;
  readonly after: number;
  readonly restore: Restore;
}

/**
 * Runs the trials of an explanation. Most of their events precede the branch point, so trials with the same one can share a
 * world, which a snapshot takes back there.
 *
 * A snapshot misses the world's random streams, which each branch reseeds.
 */
export class TrialRunner {
  private readonly specOf: (input: SystemInput) => RunSpec<ProcessTypes>;
  private readonly terms: ClientTerms;
  private readonly canRewind: boolean;
  /** The most recently used checkpoint is the first. */
  private checkpoints: readonly Checkpoint[] = [];

  /** @param canRewind whether the system is known to keep all its state where {@link snapshotOf} reaches it */
  constructor(specOf: (input: SystemInput) => RunSpec<ProcessTypes>, terms: ClientTerms, canRewind: boolean) {
    this.specOf = specOf;
    this.terms = terms;
    this.canRewind = canRewind;
  }

  async run({ input, branch }: Trial, yieldNow: YieldNow): Promise<TrialOutcome> {
    const { world, watch } =
      this.canRewind && branch !== null && branch.after > 0
        ? await this.rewound(input, branch.after, yieldNow)
        : this.worldOf(input, branch === null);
    await inSlices(branch === null ? world : new BranchedRun(world, branch), yieldNow);
    return watch.outcome(world.view.now);
  }

  /** Returns a world that has handled the first `after` events of the input's run. */
  private async rewound(input: SystemInput, after: number, yieldNow: YieldNow): Promise<TrialWorld> {
    const known = this.checkpoints.find((each) => each.input === input && each.after === after);
    known?.restore();
    const used = known ?? (await this.checkpointAt(input, after, yieldNow));
    // An acceptance phase may be in progress after the faults, and no snapshot holds the position of its generator.
    if (used.world.view.now < input.span.chaos)
      this.checkpoints = [used, ...this.checkpoints.filter((each) => each !== used)].slice(
        0,
        MAX_CHECKPOINTS,
      );
    return used;
  }

  private async checkpointAt(input: SystemInput, after: number, yieldNow: YieldNow): Promise<Checkpoint> {
    const created = this.worldOf(input, false);
    const { world } = created;
    const step = (): boolean => world.view.events < after && world.step();
    const { view, runningStep } = world;
    await inSlices({ view, runningStep, step, unsettled: false, settle: () => world.settle() }, yieldNow);
    return { ...created, input, after, restore: snapshotOf(created, [input.plan]) };
  }

  private worldOf(input: SystemInput, isWhole: boolean): TrialWorld {
    const spec = this.specOf(input);
    const watch = new TrialWatch(input, this.terms, spec.system, isWhole);
    return { world: createWorld({ ...spec, families: [], watch: watch.watches }), watch };
  }
}
