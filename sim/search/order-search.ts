import type { EventOrder } from '../plan/event-order.ts';
import type { Assumptions, Need } from './assumptions.ts';
import { CoverageSet } from './coverage.ts';
import type { Coverage } from './coverage.ts';
import type { BoundName, SearchSubject } from './search-subject.ts';
import type { SearchSetup, SearchTask, SearchTaskResponse, TaskResult } from './search-worker.ts';
import { WORDS_PER_STATE, SeenStates } from './seen-states.ts';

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

/**
 * Coordinates a model-checking search: divides it into rounds of tasks, and merges their results. Results are
 * merged in task order, and a round does not depend on the number of threads, so neither does the outcome.
 */
export class OrderSearch {
  private readonly subject: SearchSubject;
  private readonly options: SearchParameters;
  private readonly seen: SeenStates;
  private readonly covered: CoverageSet;
  private readonly boundsReached = new Set<BoundName>();
  private assumptions: Assumptions;
  /**
   * The current depth. Its states end before index `levelEnd`, and those before index `expanded` have been
   * expanded.
   */
  private depth = 0;
  private levelEnd = 0;
  private expanded = 0;
  private transitions = 0;
  private walks = 0;
  private walkMoves = 0;
  private isFull = false;
  private alike: TaskResult['alike'] = [];
  private exercised: readonly boolean[] = [];
  private found: { readonly order: EventOrder; readonly by: 'breadth' | 'walk' } | null = null;
  /**
   * The number of steps of the path to the violation as it was found, before shortening, or Infinity if none
   * was found. The breadth-first search only tries paths that are shorter.
   */
  private foundAfter = Infinity;

  constructor(subject: SearchSubject, { memory, reduces }: SearchSetup, options: SearchParameters) {
    this.subject = subject;
    this.options = options;
    this.seen = new SeenStates(memory);
    this.covered = new CoverageSet(subject);
    this.assumptions = { needs: [], unlike: reduces && options.strategy !== 'walks' ? [] : null };
    this.seen.clear();
  }

  get progress(): SearchProgress {
    const { subject, seen, found, depth, transitions, walks, isFull } = this;
    const isComplete = found === null && this.isExhausted;
    const isShortest = found !== null && (found.by === 'breadth' || depth >= this.foundAfter - 1);
    return {
      ...{ states: seen.size, transitions, depth, isComplete, isFull, walks, needs: this.assumptions.needs },
      alike: this.alike.map((nodes) => nodes.map((node) => subject.nodes[node]?.name ?? '')),
      neverExercised: subject.invariants.filter((_, at) => this.exercised[at] !== true).map(({ id }) => id),
      found: found === null ? null : { ...found, isShortest },
    };
  }

  /** The coverage of the search so far. `bounds` lists the bounds that have ruled out a step, sorted. */
  get reached(): Coverage & { readonly bounds: readonly BoundName[] } {
    return { ...this.covered.coverage, bounds: [...this.boundsReached].sort() };
  }

  /** Returns the next tasks, which can run in parallel. The list is empty when the search is over. */
  round(): readonly SearchTask[] {
    const { assumptions, options, found, walks } = this;
    if (found?.by === 'breadth' || this.isExhausted) return [];
    if (this.seen.size === 0) return [{ kind: 'first', assumptions }];
    const walkTasks = (count: number): SearchTask[] =>
      Array.from({ length: count }, (_, at) => {
        const from = walks + at * WALKS_PER_TASK;
        return { kind: 'walks', assumptions, from, to: from + WALKS_PER_TASK };
      });
    const deepest = Math.min(options.depth, this.foundAfter - 1);
    const canExpand = options.strategy !== 'walks' && !this.isFull && this.isInReach(deepest);
    if (!canExpand) return found === null ? walkTasks(TASKS_PER_ROUND) : [];
    if (this.depth >= deepest) return [];
    const due = found === null && options.strategy === 'both' ? this.dueWalkTasks() : 0;
    if (due > 0) return walkTasks(Math.min(TASKS_PER_ROUND, due));
    const end = Math.min(this.levelEnd, this.expanded + TASKS_PER_ROUND * STATES_PER_TASK);
    const tasks: SearchTask[] = [];
    for (let from = this.expanded; from < end; from += STATES_PER_TASK)
      tasks.push({
        kind: 'expand',
        assumptions,
        depth: this.depth,
        from,
        to: Math.min(end, from + STATES_PER_TASK),
      });
    return tasks;
  }

  /** Merges the result of the round's next task. Returns whether the rest of the round is still needed. */
  take(task: SearchTask, result: SearchTaskResponse): boolean {
    if ('corrected' in result) {
      this.assumptions = result.corrected;
      this.seen.clear();
      this.covered.clear();
      this.boundsReached.clear();
      [this.depth, this.levelEnd, this.expanded, this.transitions, this.isFull] = [0, 0, 0, 0, false];
      return false;
    }
    this.exercised = result.exercised.map((is, at) => is || this.exercised[at] === true);
    this.covered.addAll(result.coverage);
    for (const bound of result.boundsReached) this.boundsReached.add(bound);
    if (task.kind === 'walks') {
      this.walks = task.to;
      this.walkMoves += result.moves;
    } else this.add(task, result);
    if (result.order === null) return task.kind === 'walks' || !this.isFull;
    this.found = {
      order: this.options.shortened(result.order),
      by: task.kind === 'walks' ? 'walk' : 'breadth',
    };
    this.foundAfter = result.order.length;
    return false;
  }

  private get isExhausted(): boolean {
    return this.seen.size > 0 && this.expanded === this.seen.size;
  }

  /**
   * Whether a search for a shorter path is affordable. Each level up to `depth` is estimated to have at least
   * as many states as are queued now.
   */
  private isInReach(depth: number): boolean {
    const waiting = this.seen.size - this.expanded;
    return this.found === null || waiting * (depth - this.depth) <= STATES_FOR_SHORTER;
  }

  private add(
    task: Exclude<SearchTask, { readonly kind: 'walks' }>,
    { found, moves, alike, order }: TaskResult,
  ): void {
    const { seen } = this;
    this.alike = alike;
    this.transitions += moves;
    for (let at = 0; at < found.length; at += WORDS_PER_STATE) {
      const low = found[at] ?? 0;
      const high = found[at + 1] ?? 0;
      if (!seen.isFull) seen.add(low, high, found[at + 2] ?? 0, found[at + 3] ?? 0);
      else if (!seen.has(low, high)) {
        this.isFull = true;
        return;
      }
    }
    if (task.kind === 'first') this.levelEnd = seen.size;
    if (task.kind === 'first' || order !== null) return;
    this.expanded = task.to;
    if (this.expanded < this.levelEnd || this.isExhausted) return;
    this.depth += 1;
    this.levelEnd = seen.size;
  }

  /**
   * Returns the number of walk tasks that are due. Walks get one step for every two queued states, because a
   * longer queue makes it less likely that the breadth-first search finishes.
   */
  private dueWalkTasks(): number {
    const { walks, walkMoves } = this;
    if (walks === 0) return 1;
    const moves = (this.seen.size - this.expanded) / 2 - walkMoves;
    return Math.floor((moves * walks) / Math.max(walks, walkMoves) / WALKS_PER_TASK);
  }
}

/** An alias of {@link SearchParameters}, kept for compatibility. */
export type SearchCourse = SearchParameters;
