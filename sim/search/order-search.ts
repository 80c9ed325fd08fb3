import { missing } from '../primitives/values/missing.ts';
import type { EventOrder } from '../primitives/plan/event-order.ts';
import type { Assumptions, Need } from './assumptions.ts';
import { CoverageSet } from './coverage.ts';
import type { Coverage } from './coverage.ts';
import type { BoundName, SearchSubject } from './search-subject.ts';
import type { SearchSetup, SearchTask, SearchTaskResponse, TaskResult } from './search-worker.ts';
import type { SeenMemory } from './seen-states.ts';
import { StateQueue } from './state-queue.ts';

/** The strategy and depth limit of a model-checking search. */
export interface SearchParameters {
  /**
   * Breadth-first search, random walks, or `both`: walks first, and then breadth-first search interleaved
   * with walks.
   */
  readonly strategy: 'both' | 'breadth' | 'walks';
  /** The maximum path length of the breadth-first search. */
  readonly depth: number;
  /** Shrinks an order of events to one that fails in the same way and has no redundant step. */
  shortened(order: EventOrder): EventOrder;
}

/** The progress and result of a model-checking search. */
export interface SearchProgress {
  /** The number of distinct states that the breadth-first search has found. */
  readonly states: number;
  readonly transitions: number;
  /** The depth up to which every path has been checked. */
  readonly depth: number;
  /** Whether all states within the bounds have been explored. */
  readonly isComplete: boolean;
  /** Whether the breadth-first search stopped because its memory is full. */
  readonly isFull: boolean;
  readonly walks: number;
  /** The sets of interchangeable nodes, by name. States that differ only by permuting them count as one. */
  readonly alike: readonly (readonly string[])[];
  readonly needs: readonly Need[];
  /** The ids of the invariants that were not exercised in any state. */
  readonly neverExercised: readonly string[];
  /** The path to a violation, or null. `isShortest` is true if no path within the bounds has fewer steps. */
  readonly found: {
    readonly order: EventOrder;
    readonly by: 'breadth' | 'walk';
    readonly isShortest: boolean;
  } | null;
}

const STATES_PER_TASK = 1024;
const WALKS_PER_TASK = 100;
const TASKS_PER_ROUND = 64;

/**
 * After a random walk has found a violation, the breadth-first search looks for a shorter path only if it
 * expects to need at most this many further states.
 */
const STATES_FOR_SHORTER = 2_000_000;

/** A path to a violation. */
interface Counterexample {
  /** The events of the path, after shortening. */
  readonly order: EventOrder;
  readonly by: 'breadth' | 'walk';
  /** The number of steps before shortening. The breadth-first search only tries paths with fewer. */
  readonly steps: number;
}

/**
 * Decides what a model-checking search does next, and merges the results. It executes nothing itself. Its caller
 * gets tasks from `round`, lets `SearchWorker`s execute them, and passes the results to `take` in task order,
 * until a round is empty. A round does not depend on the number of threads, so neither does the outcome.
 *
 * Random walks find deep violations early. The breadth-first search finds the shortest one, or shows that there
 * is none. So after a walk has found a violation, only the breadth-first search continues.
 */
export class OrderSearch {
  private readonly subject: SearchSubject;
  private readonly options: SearchParameters;
  private readonly memory: SeenMemory;

  // These fields depend on the assumptions, so `restart` resets them.
  private assumptions: Assumptions;
  private queue: StateQueue;
  private transitions = 0;
  private readonly covered: CoverageSet;
  private readonly boundsReached = new Set<BoundName>();

  /** The number of finished walks, which is also the number of the next one. */
  private walks = 0;
  /** The total number of steps of those walks. */
  private walkMoves = 0;
  private alike: TaskResult['alike'] = [];
  /** For each invariant, whether any task has exercised it. Empty before the first result. */
  private exercised: readonly boolean[] = [];
  private found: Counterexample | null = null;

  constructor(subject: SearchSubject, { memory, reduces }: SearchSetup, options: SearchParameters) {
    this.subject = subject;
    this.options = options;
    this.memory = memory;
    this.queue = new StateQueue(memory);
    this.covered = new CoverageSet(subject);
    const usesSymmetry = reduces && options.strategy !== 'walks';
    this.assumptions = { needs: [], unlike: usesSymmetry ? [] : null };
  }

  get progress(): SearchProgress {
    const { subject, queue, found } = this;
    return {
      states: queue.size,
      transitions: this.transitions,
      depth: queue.depth,
      isComplete: found === null && queue.isExhausted,
      isFull: queue.hasOverflowed,
      walks: this.walks,
      needs: this.assumptions.needs,
      alike: this.alike.map((nodes) => nodes.map((node) => subject.nodes[node]?.name ?? missing('node'))),
      neverExercised: subject.invariants.filter((_, at) => this.exercised[at] !== true).map(({ id }) => id),
      found: found && {
        order: found.order,
        by: found.by,
        isShortest: found.by === 'breadth' || queue.depth >= found.steps - 1,
      },
    };
  }

  /** The coverage of the search so far. `bounds` lists the bounds that have ruled out a step, sorted. */
  get reached(): Coverage & { readonly bounds: readonly BoundName[] } {
    return { ...this.covered.coverage, bounds: [...this.boundsReached].sort() };
  }

  /** Returns the next tasks, which can run in parallel. The list is empty when the search is over. */
  round(): readonly SearchTask[] {
    const { assumptions, options, queue, found } = this;
    if (found?.by === 'breadth' || queue.isExhausted) return [];
    if (queue.size === 0) return [{ kind: 'first', assumptions }];
    const canExpand = options.strategy !== 'walks' && !queue.hasOverflowed;
    if (found !== null) return canExpand && this.mayFindShorterThan(found) ? this.expandTasks() : [];
    if (!canExpand) return this.walkTasks(TASKS_PER_ROUND);
    if (queue.depth >= options.depth) return [];
    const due = options.strategy === 'both' ? this.dueWalkTasks() : 0;
    return due > 0 ? this.walkTasks(Math.min(TASKS_PER_ROUND, due)) : this.expandTasks();
  }

  /** Merges the result of the round's next task. Returns whether the rest of the round is still needed. */
  take(task: SearchTask, result: SearchTaskResponse): boolean {
    if ('corrected' in result) {
      this.restart(result.corrected);
      return false;
    }
    this.takeCoverage(result);
    if (task.kind === 'walks') {
      this.walks = task.to;
      this.walkMoves += result.moves;
    } else this.takeStates(task, result);
    const { order } = result;
    // Walks store no states, so they continue when the memory is full.
    if (order === null) return task.kind === 'walks' || !this.queue.hasOverflowed;
    const by = task.kind === 'walks' ? 'walk' : 'breadth';
    this.found = { order: this.options.shortened(order), by, steps: order.length };
    return false;
  }

  /** Starts the breadth-first search again, because fingerprints under other assumptions are not comparable. */
  private restart(assumptions: Assumptions): void {
    this.assumptions = assumptions;
    this.queue = new StateQueue(this.memory);
    this.transitions = 0;
    this.covered.clear();
    this.boundsReached.clear();
  }

  private takeCoverage({ exercised, coverage, boundsReached }: TaskResult): void {
    this.exercised = exercised.map((isExercised, at) => isExercised || this.exercised[at] === true);
    this.covered.addAll(coverage);
    for (const bound of boundsReached) this.boundsReached.add(bound);
  }

  private takeStates(task: Exclude<SearchTask, { readonly kind: 'walks' }>, result: TaskResult): void {
    const { queue } = this;
    this.alike = result.alike;
    this.transitions += result.moves;
    if (task.kind === 'first') queue.addInitial(result.found);
    else {
      queue.add(result.found);
      // After a violation or an overflow, some successors of the task's states are not in the queue.
      if (result.order === null && !queue.hasOverflowed) queue.markExpanded(task.to);
    }
  }

  private expandTasks(): readonly SearchTask[] {
    const { assumptions, queue } = this;
    const ranges = queue.nextRanges(TASKS_PER_ROUND, STATES_PER_TASK);
    return ranges.map((range) => ({ kind: 'expand', assumptions, ...range }));
  }

  private walkTasks(count: number): readonly SearchTask[] {
    return Array.from({ length: count }, (_, task) => {
      const from = this.walks + task * WALKS_PER_TASK;
      return { kind: 'walks', assumptions: this.assumptions, from, to: from + WALKS_PER_TASK };
    });
  }

  /**
   * Whether a shorter path may exist, and the search for it is affordable. Each remaining depth is estimated to
   * have as many states as are waiting now.
   */
  private mayFindShorterThan({ steps }: Counterexample): boolean {
    const depthsLeft = Math.min(this.options.depth, steps - 1) - this.queue.depth;
    return depthsLeft > 0 && this.queue.waiting * depthsLeft <= STATES_FOR_SHORTER;
  }

  /**
   * Returns the number of walk tasks that are due. Walks get one step for every two waiting states, because a
   * longer queue makes it less likely that the breadth-first search finishes.
   */
  private dueWalkTasks(): number {
    const { walks, walkMoves } = this;
    if (walks === 0) return 1;
    const dueMoves = this.queue.waiting / 2 - walkMoves;
    // Divide by the mean length of the walks so far, which counts as at least one step.
    const dueWalks = (dueMoves * walks) / Math.max(walks, walkMoves);
    return Math.floor(dueWalks / WALKS_PER_TASK);
  }
}
