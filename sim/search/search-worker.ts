import type { EventOrder } from '../primitives/plan/event-order.ts';
import { Stream } from '../primitives/random/stream.ts';
import { WrongAssumptionError } from './assumptions.ts';
import type { Assumptions } from './assumptions.ts';
import { StateExpander } from './state-expander.ts';
import type { StateRange } from './state-expander.ts';
import type { Coverage } from './coverage.ts';
import { orderOfPath } from './order-of-path.ts';
import type { BoundName, SearchBounds, SearchSubject } from './search-subject.ts';
import { SeenStates } from './seen-states.ts';
import type { SeenMemory } from './seen-states.ts';
import { shorterWalk } from './shorter-walk.ts';
import { StateSpace } from './state-space.ts';
import { Walk } from './walks.ts';

/** The configuration that all threads of a search share. */
export interface SearchSetup {
  readonly bounds: Required<SearchBounds>;
  /** The seed of the random walks. */
  readonly seed: number | string;
  /** Whether symmetry reduction and partial-order reduction are enabled. */
  readonly reduces: boolean;
  readonly memory: SeenMemory;
  /** The size limit of each thread's cache of steps and verdicts, in bytes. */
  readonly cacheBytes: number;
}

/** A unit of work of the model checker. Its result is the same in every thread. */
export type SearchTask = { readonly assumptions: Assumptions } & (
  | { readonly kind: 'first' }
  | { readonly kind: 'walks'; readonly from: number; readonly to: number }
  | ({ readonly kind: 'expand' } & StateRange)
);

/** The result of a completed search task. */
export interface TaskResult {
  /**
   * The newly found states, with four 32-bit words for each: two for its fingerprint, its parent's index, and
   * the move from the parent.
   */
  readonly found: Int32Array;
  readonly moves: number;
  /** The order of events that leads to a violation, or null. */
  readonly order: EventOrder | null;
  /** For each invariant, whether it was exercised. */
  readonly exercised: readonly boolean[];
  /**
   * The search bounds, such as `crashes`, that were exhausted and so prevented at least one step in this
   * thread.
   */
  readonly boundsReached: readonly BoundName[];
  /** The coverage of the steps that this thread took for the first time. */
  readonly coverage: Coverage;
  /** The sets of nodes that were treated as interchangeable. */
  readonly alike: readonly (readonly number[])[];
}

/** The result of a search task, or the corrected assumptions with which the search must restart. */
export type SearchTaskResponse = TaskResult | { readonly corrected: Assumptions };

/** Executes the tasks of a search in one thread. */
export class SearchWorker {
  private readonly subject: SearchSubject;
  private readonly setup: SearchSetup;
  /** The serialized assumptions for which the cached state spaces were built. */
  private assumed = '';
  private breadth: { readonly space: StateSpace; readonly breadth: StateExpander } | null = null;
  /** The state space for random walks. It has no symmetry reduction, which would not help them. */
  private walkSpace: StateSpace | null = null;

  constructor(subject: SearchSubject, setup: SearchSetup) {
    this.subject = subject;
    this.setup = setup;
  }

  /**
   * Executes a task.
   *
   * @throws {SearchError} if the system cannot be searched
   */
  answer(task: SearchTask): SearchTaskResponse {
    const assumed = JSON.stringify(task.assumptions);
    const bytes = (this.breadth?.space.bytes ?? 0) + (this.walkSpace?.bytes ?? 0);
    // The caches can be dropped at any time, because the log of states is enough to rebuild them.
    if (assumed !== this.assumed || bytes > this.setup.cacheBytes) this.resetCaches(assumed);
    try {
      return task.kind === 'walks' ? this.walks(task) : this.expand(task);
    } catch (error) {
      this.resetCaches('');
      if (!(error instanceof WrongAssumptionError)) throw error;
      const { needs, unlike } = error.corrected;
      return { corrected: { needs, unlike: task.kind === 'walks' ? task.assumptions.unlike : unlike } };
    }
  }

  private resetCaches(assumed: string): void {
    this.assumed = assumed;
    this.breadth = null;
    this.walkSpace = null;
  }

  private expand(task: Exclude<SearchTask, { readonly kind: 'walks' }>): TaskResult {
    const { bounds, memory, reduces } = this.setup;
    if (this.breadth === null) {
      const space = new StateSpace(this.subject, bounds, task.assumptions);
      this.breadth = { space, breadth: new StateExpander(space, new SeenStates(memory), reduces) };
    }
    const { space, breadth } = this.breadth;
    if (task.kind === 'expand') {
      const { found, moves, path } = breadth.expand(task);
      return this.result(space, found, moves, path);
    }
    space.fingerprint(space.first, null);
    return this.result(
      space,
      Int32Array.of(space.low, space.high, 0, 0),
      0,
      space.isFirstViolated ? [] : null,
    );
  }

  private walks({ from, to, assumptions }: SearchTask & { readonly kind: 'walks' }): TaskResult {
    const { bounds, seed } = this.setup;
    const space = (this.walkSpace ??= new StateSpace(this.subject, bounds, { ...assumptions, unlike: null }));
    const random = new Stream(`${seed}/walks/${from}`);
    let moves = 0;
    for (let number = from; number < to; number += 1) {
      const walk = new Walk(space, random);
      const isViolated = walk.run();
      moves += walk.moves.length;
      if (!isViolated) continue;
      const path = shorterWalk(space, walk.moves).map(({ code }) => code);
      return this.result(space, new Int32Array(0), moves, path);
    }
    return this.result(space, new Int32Array(0), moves, null);
  }

  private result(
    space: StateSpace,
    found: Int32Array,
    moves: number,
    path: readonly number[] | null,
  ): TaskResult {
    const order = path === null ? null : orderOfPath(this.subject, space, path);
    return {
      found,
      moves,
      order,
      exercised: [...space.checks.exercised],
      boundsReached: [...space.reach.bounds],
      coverage: space.reach.takeCoverage(),
      alike: space.symmetry.classes,
    };
  }
}
