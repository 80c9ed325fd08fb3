import type { EventOrder } from '../plan/event-order.ts';
import { Stream } from '../random/stream.ts';
import { WrongAssumption } from './assumptions.ts';
import type { Assumptions } from './assumptions.ts';
import { Breadth } from './breadth.ts';
import type { StateRange } from './breadth.ts';
import type { Coverage } from './coverage.ts';
import { orderOfWay } from './order-of-path.ts';
import type { BoundName, SearchBounds, SearchSubject } from './search-subject.ts';
import { SeenStates } from './seen-states.ts';
import type { SeenMemory } from './seen-states.ts';
import { shorterWalk } from './shorter-walk.ts';
import { StateSpace } from './state-space.ts';
import { Walk } from './walks.ts';

/** What all threads of a search have in common. */
export interface SearchSetup {
  readonly bounds: Required<SearchBounds>;
  /** Decides the walks. */
  readonly seed: number | string;
  /** Whether mirror images count as one state, and deliveries that commute are tried in one order. */
  readonly reduces: boolean;
  readonly memory: SeenMemory;
  /** What each thread may keep of steps and verdicts, in bytes. */
  readonly cacheBytes: number;
}

/** A piece of a search. It comes out the same in any thread. */
export type SearchTask = { readonly assumptions: Assumptions } & (
  | { readonly kind: 'first' }
  | { readonly kind: 'walks'; readonly from: number; readonly to: number }
  | ({ readonly kind: 'expand' } & StateRange)
);

/** What has come of a task. */
export interface TaskResult {
  /** Entries for the log of states. */
  readonly found: Int32Array;
  readonly moves: number;
  /** The way to a violation, or null. */
  readonly order: EventOrder | null;
  /** Whether each invariant has had something to check. */
  readonly exercised: readonly boolean[];
  /** The bounds that have ruled out a step in this thread. */
  readonly boundsReached: readonly BoundName[];
  /** Of the steps that this thread has not taken before. */
  readonly coverage: Coverage;
  /** The sets of nodes that were taken to be alike. */
  readonly alike: readonly (readonly number[])[];
}

/** The result of a task, or what has to be assumed instead. */
export type TaskAnswer = TaskResult | { readonly corrected: Assumptions };

/** Does the tasks of a search in one thread. */
export class SearchWorker {
  private readonly subject: SearchSubject;
  private readonly setup: SearchSetup;
  /** What the two spaces were made for. */
  private assumed = '';
  private breadth: { readonly space: StateSpace; readonly breadth: Breadth } | null = null;
  /** Without mirror images, which walks gain nothing from. */
  private walked: StateSpace | null = null;

  constructor(subject: SearchSubject, setup: SearchSetup) {
    this.subject = subject;
    this.setup = setup;
  }

  /** @throws {SearchError} if the system cannot be searched */
  answer(task: SearchTask): TaskAnswer {
    const assumed = JSON.stringify(task.assumptions);
    const bytes = (this.breadth?.space.bytes ?? 0) + (this.walked?.bytes ?? 0);
    // All that is kept can be made again from the log of states.
    if (assumed !== this.assumed || bytes > this.setup.cacheBytes) this.forget(assumed);
    try {
      return task.kind === 'walks' ? this.walks(task) : this.expand(task);
    } catch (error) {
      this.forget('');
      if (!(error instanceof WrongAssumption)) throw error;
      const { needs, unlike } = error.corrected;
      return { corrected: { needs, unlike: task.kind === 'walks' ? task.assumptions.unlike : unlike } };
    }
  }

  private forget(assumed: string): void {
    this.assumed = assumed;
    this.breadth = null;
    this.walked = null;
  }

  private expand(task: Exclude<SearchTask, { readonly kind: 'walks' }>): TaskResult {
    const { bounds, memory, reduces } = this.setup;
    if (this.breadth === null) {
      const space = new StateSpace(this.subject, bounds, task.assumptions);
      this.breadth = { space, breadth: new Breadth(space, new SeenStates(memory), reduces) };
    }
    const { space, breadth } = this.breadth;
    if (task.kind === 'expand') {
      const { found, moves, way } = breadth.expand(task);
      return this.result(space, found, moves, way);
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
    const space = (this.walked ??= new StateSpace(this.subject, bounds, { ...assumptions, unlike: null }));
    const random = new Stream(`${seed}/walks/${from}`);
    let moves = 0;
    for (let number = from; number < to; number += 1) {
      const walk = new Walk(space, random);
      const isViolated = walk.go();
      moves += walk.moves.length;
      if (!isViolated) continue;
      const way = shorterWalk(space, walk.moves).map(({ code }) => code);
      return this.result(space, new Int32Array(0), moves, way);
    }
    return this.result(space, new Int32Array(0), moves, null);
  }

  private result(
    space: StateSpace,
    found: Int32Array,
    moves: number,
    way: readonly number[] | null,
  ): TaskResult {
    const order = way === null ? null : orderOfWay(this.subject, space, way);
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
