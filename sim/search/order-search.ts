import type { EventOrder } from '../plan/event-order.ts';
import type { Assumptions, Need } from './assumptions.ts';
import { CoverageSet } from './coverage.ts';
import type { Coverage } from './coverage.ts';
import type { BoundName, SearchSubject } from './search-subject.ts';
import type { SearchSetup, SearchTask, TaskAnswer, TaskResult } from './search-worker.ts';
import { ENTRY, SeenStates } from './seen-states.ts';

/** How a search goes about it. */
export interface SearchCourse {
  /** `both`: walks first, then breadth first with walks in between. */
  readonly strategy: 'both' | 'breadth' | 'walks';
  /** The most steps of a way that breadth first tries. */
  readonly depth: number;
  /** An order that fails in the same way and has no step to spare. */
  shortened(order: EventOrder): EventOrder;
}

/** How far a search has come. */
export interface SearchProgress {
  /** The distinct states that breadth first has found. */
  readonly states: number;
  readonly transitions: number;
  /** Every way of at most so many steps has been checked. */
  readonly depth: number;
  /** Whether there is no other state within the bounds. */
  readonly isComplete: boolean;
  /** Whether breadth first has ended for lack of memory. */
  readonly isFull: boolean;
  readonly walks: number;
  /** The sets of nodes whose mirror images count as one state, by name. */
  readonly alike: readonly (readonly string[])[];
  readonly needs: readonly Need[];
  /** Ids of the invariants that had nothing to check in any state. */
  readonly neverExercised: readonly string[];
  /** The way to a violation. `isShortest`: no way within the bounds has fewer steps. */
  readonly found: {
    readonly order: EventOrder;
    readonly by: 'breadth' | 'walk';
    readonly isShortest: boolean;
  } | null;
}

const STATES_PER_TASK = 1024;
const WALKS_PER_TASK = 100;
const TASKS_PER_ROUND = 64;

/** Once a walk has found a violation, breadth first looks for a shorter way while so many more states may settle it. */
const STATES_FOR_SHORTER = 2_000_000;

/**
 * Shares a search out as tasks, and adds up their results. It takes them in the order of the tasks, and a round does not depend
 * on the number of threads: so neither does the answer.
 */
export class OrderSearch {
  private readonly subject: SearchSubject;
  private readonly course: SearchCourse;
  private readonly seen: SeenStates;
  private readonly covered: CoverageSet;
  private readonly boundsReached = new Set<BoundName>();
  private assumptions: Assumptions;
  /** The states of `depth` end before `levelEnd`; those before `expanded` have been gone on from. */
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
  /** The steps of that way before the world has shortened it, as breadth first counts them. */
  private foundAfter = Infinity;

  constructor(subject: SearchSubject, { memory, reduces }: SearchSetup, course: SearchCourse) {
    this.subject = subject;
    this.course = course;
    this.seen = new SeenStates(memory);
    this.covered = new CoverageSet(subject);
    this.assumptions = { needs: [], unlike: reduces && course.strategy !== 'walks' ? [] : null };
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

  /** What the search has reached so far. `bounds`: those that have ruled out a step, sorted. */
  get reached(): Coverage & { readonly bounds: readonly BoundName[] } {
    return { ...this.covered.coverage, bounds: [...this.boundsReached].sort() };
  }

  /** The tasks that can be done side by side now; none when the search is over. */
  round(): readonly SearchTask[] {
    const { assumptions, course, found, walks } = this;
    if (found?.by === 'breadth' || this.isExhausted) return [];
    if (this.seen.size === 0) return [{ kind: 'first', assumptions }];
    const walking = (count: number): SearchTask[] =>
      Array.from({ length: count }, (_, at) => {
        const from = walks + at * WALKS_PER_TASK;
        return { kind: 'walks', assumptions, from, to: from + WALKS_PER_TASK };
      });
    const deepest = Math.min(course.depth, this.foundAfter - 1);
    const canExpand = course.strategy !== 'walks' && !this.isFull && this.isInReach(deepest);
    if (!canExpand) return found === null ? walking(TASKS_PER_ROUND) : [];
    if (this.depth >= deepest) return [];
    const owed = found === null && course.strategy === 'both' ? this.walkTasksOwed() : 0;
    if (owed > 0) return walking(Math.min(TASKS_PER_ROUND, owed));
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

  /** Takes the answer to the next task of the round. Returns whether the rest of the round is still wanted. */
  take(task: SearchTask, answer: TaskAnswer): boolean {
    if ('corrected' in answer) {
      this.assumptions = answer.corrected;
      this.seen.clear();
      this.covered.clear();
      this.boundsReached.clear();
      [this.depth, this.levelEnd, this.expanded, this.transitions, this.isFull] = [0, 0, 0, 0, false];
      return false;
    }
    this.exercised = answer.exercised.map((is, at) => is || this.exercised[at] === true);
    this.covered.addAll(answer.coverage);
    for (const bound of answer.boundsReached) this.boundsReached.add(bound);
    if (task.kind === 'walks') {
      this.walks = task.to;
      this.walkMoves += answer.moves;
    } else this.add(task, answer);
    if (answer.order === null) return task.kind === 'walks' || !this.isFull;
    this.found = {
      order: this.course.shortened(answer.order),
      by: task.kind === 'walks' ? 'walk' : 'breadth',
    };
    this.foundAfter = answer.order.length;
    return false;
  }

  private get isExhausted(): boolean {
    return this.seen.size > 0 && this.expanded === this.seen.size;
  }

  /** Whether a shorter way is worth looking for: each level up to that depth will have at least about as many states as wait now. */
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
    for (let at = 0; at < found.length; at += ENTRY) {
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

  /** The more states wait for breadth first, the less likely it is to end: walks take a step for every second one. */
  private walkTasksOwed(): number {
    const { walks, walkMoves } = this;
    if (walks === 0) return 1;
    const moves = (this.seen.size - this.expanded) / 2 - walkMoves;
    return Math.floor((moves * walks) / Math.max(walks, walkMoves) / WALKS_PER_TASK);
  }
}
