import { missing } from '../primitives/values/missing.ts';
import { FIRST_READING } from '../primitives/plan/event-order.ts';
import type { NodeIndex } from '../primitives/process/process.ts';
import type { NeedWatch } from './assumptions.ts';
import type { DigestCache } from './digest.ts';
import { InternedParts } from './interned-parts.ts';
import { NOT_SET } from './parts.ts';
import type { ClockReading, LocalState, StepOutcome, Stimulus } from './parts.ts';
import type { SearchSubject, SearchedNode } from './search-subject.ts';
import { StepExecutor } from './step-executor.ts';
import type { Symmetry } from './symmetry.ts';

/** An upper bound on the number of distinct node conditions, which is more than fit into memory. */
const MAX_LOCAL_STATES = 2 ** 22;

/** The estimated heap size of a step's outcomes and of their entry in `Stimulus.steps`. */
const BYTES_PER_STEP = 200;

/**
 * Memoizes the steps of single nodes, so that each is executed once, however many system states it occurs in.
 * A step consists of a node's condition (`LocalState`), an event (`Stimulus`) and a clock reading.
 *
 * If the nodes a and b are interchangeable, "b receives m from a" is an _image_ of "a receives m from b". A part
 * has one image for each permutation of such nodes, and the first is the part itself. Fingerprints are computed
 * from the images, so every condition and stimulus that this class returns has its images recorded.
 */
export class NodeSteps {
  /** The clock reading of the initial state. */
  readonly firstMoment: ClockReading;
  private readonly nodes: readonly SearchedNode[];
  private readonly symmetry: Symmetry;
  private readonly parts: InternedParts;
  private readonly executor: StepExecutor;
  private stepCount = 0;

  constructor(subject: SearchSubject, digests: DigestCache, needs: NeedWatch, symmetry: Symmetry) {
    this.nodes = subject.nodes;
    this.symmetry = symmetry;
    this.parts = new InternedParts(subject, digests, symmetry);
    this.executor = new StepExecutor(subject.nodes, this.parts, needs);
    this.firstMoment = this.parts.momentAt(FIRST_READING);
  }

  /** The approximate size of everything memoized. It only decides when a search thread discards its caches. */
  get bytes(): number {
    return this.parts.bytes + this.stepCount * BYTES_PER_STEP;
  }

  /** Returns the condition of a node before its first start. */
  fresh(node: NodeIndex): LocalState {
    return this.withImages(node, (each) => {
      const { disk, process } = this.node(each);
      const timers = process.timers.map(() => NOT_SET);
      return this.parts.localOf({ node: each, state: undefined, disk, timers, starts: 0, requestCount: 0 });
    });
  }

  /**
   * Returns a stimulus other than a message: a start, crash, timer or request. `which` is the index of the
   * timer or request.
   */
  externalStimulus(kind: Exclude<Stimulus['kind'], 'deliver'>, node: NodeIndex, which = 0): Stimulus {
    return this.withImages(node, (each) =>
      this.parts.stimulusOf(kind, each, which, kind === 'request' ? this.node(each).requests[which] : null),
    );
  }

  /** Returns the possible outcomes of a stimulus at a node. */
  outcomes(local: LocalState, stimulus: Stimulus, moment: ClockReading): readonly StepOutcome[] {
    const key = keyOf(local, moment);
    // A one-entry cache in front of the map: consecutive system states share most node conditions.
    if (stimulus.lastKey !== key) {
      stimulus.lastOutcomes = stimulus.steps.get(key) ?? this.executeWithImages(local, stimulus, moment);
      stimulus.lastKey = key;
    }
    return stimulus.lastOutcomes;
  }

  /** Creates a condition or stimulus for `node` and for each image of the node, and records them as images of each other. */
  private withImages<P extends LocalState | Stimulus>(node: NodeIndex, partOf: (node: NodeIndex) => P): P {
    const images = this.symmetry.permutations.map((_, at) => partOf(this.symmetry.imageOf(at, node)));
    this.symmetry.relate(images as readonly LocalState[]);
    return partOf(node);
  }

  /**
   * Executes a step and all its images, and returns the outcomes of the step itself.
   *
   * @throws {WrongAssumptionError} if their outcomes show that the nodes are not interchangeable
   */
  private executeWithImages(
    local: LocalState,
    stimulus: Stimulus,
    moment: ClockReading,
  ): readonly StepOutcome[] {
    const byPermutation = local.images.map((image, permutation) =>
      this.executeOnce(image, stimulus.images[permutation] ?? missing('image'), moment),
    );
    const own = byPermutation[0] ?? missing('image');
    if (byPermutation.length === 1) return own;
    this.symmetry.expectSame(byPermutation, ({ length }) => length === own.length);
    for (const [index, outcome] of own.entries()) {
      const images = byPermutation.map((outcomes) => outcomes[index] ?? missing('outcome'));
      this.recordImages(outcome, images);
    }
    return own;
  }

  /** Returns the memoized outcomes of a step, and executes it if there are none. */
  private executeOnce(local: LocalState, stimulus: Stimulus, moment: ClockReading): readonly StepOutcome[] {
    const key = keyOf(local, moment);
    const known = stimulus.steps.get(key);
    if (known !== undefined) return known;
    const outcomes = this.executor.execute(local, stimulus, moment);
    stimulus.steps.set(key, outcomes);
    this.stepCount += 1;
    return outcomes;
  }

  /** Records the images of an outcome's condition and messages. `images` has that outcome under each permutation. */
  private recordImages(outcome: StepOutcome, images: readonly StepOutcome[]): void {
    const { symmetry } = this;
    symmetry.expectSame(images, (image) => isEquivalent(image, outcome));
    symmetry.relate(images.map((image) => image.local));
    // Symmetric nodes may send in different orders. The image of the nth message to a node is therefore the
    // nth message to that node's image, not the message at the same position.
    for (const [position, message] of outcome.sent.entries()) {
      const earlier = outcome.sent.slice(0, position).filter(({ node }) => node === message.node).length;
      const copies = images.map(
        ({ sent }, at) => sent.filter(({ node }) => node === symmetry.imageOf(at, message.node))[earlier],
      );
      symmetry.expectSame(copies, (copy) => copy !== undefined);
      symmetry.relate(copies as readonly Stimulus[]);
    }
  }

  private node(index: NodeIndex): SearchedNode {
    return this.nodes[index] ?? missing('node');
  }
}

/** Returns the key of a step in `Stimulus.steps`. */
function keyOf(local: LocalState, moment: ClockReading): number {
  return moment.id * MAX_LOCAL_STATES + local.id;
}

/** Whether the search treats the outcomes of two symmetric steps identically. */
function isEquivalent(one: StepOutcome, other: StepOutcome): boolean {
  const [a, b] = [one.local, other.local];
  return (
    one.hasThrown === other.hasThrown &&
    one.crashAtSave === other.crashAtSave &&
    one.sent.length === other.sent.length &&
    (a.state === undefined) === (b.state === undefined) &&
    a.isFailed === b.isFailed &&
    a.isWithin === b.isWithin &&
    a.timers.every((delay, at) => delay === b.timers[at])
  );
}
