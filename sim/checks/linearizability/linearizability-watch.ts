import { missing } from '../../primitives/values/missing.ts';
import { atOnce } from '../../primitives/values/sliced.ts';
import type { LinearizabilityVerdict } from './check-linearizability.ts';
import type { Operation, ProcessName } from './spec/history.ts';
import { withInitialState } from './spec/sequential-model.ts';
import { LinearizationSearch } from './search/linearization-search.ts';
import { Timeline } from './search/timeline.ts';
import type { SequentialModel } from './spec/sequential-model.ts';
import type { BadWindow } from './window.ts';
import { findBadWindow } from './window.ts';

/** Options of {@link LinearizabilityWatch}. */
export interface WatchOptions<State = never> {
  /** The maximum number of model steps for each result. */
  readonly stepsPerAnswer?: number;
  /** Initial state of each object. Default: {@link SequentialModel.initial}. */
  readonly initial?: State;
}

const DEFAULT_STEPS_PER_RESULT = 1_000_000;

/**
 * The maximum number of model steps for finding the smallest non-linearizable part of the history. That
 * search runs once, after the violation is detected.
 */
const WINDOW_STEPS = 5_000_000;

interface WatchedObject<State, Input, Output> {
  readonly key: string | number;
  readonly timeline: Timeline<State, Input, Output>;
  readonly search: LinearizationSearch<State, Input, Output>;
  /** The operations on this object, at the same indexes as in the `Timeline` that its search uses. */
  readonly operations: Operation<Input, Output>[];
  /**
   * The events in history order: `2 * i` invokes operation `i`, and `2 * i + 1` is its result. A failed
   * operation is removed from here, but keeps its index in `operations`.
   */
  readonly order: number[];
}

/**
 * An incremental linearizability checker. It gives a verdict after each result, so a run can stop at the first bad
 * prefix. It resumes from the last linearization, so a result costs only what was decided since its invocation.
 *
 * ```ts
 * const watch = new LinearizabilityWatch(register);
 * const read = watch.invoke('ann', { kind: 'read' });
 * watch.ok(read, 7); // 'not-linearizable': nobody has written 7
 * ```
 */
export class LinearizabilityWatch<State, Input, Output> {
  private readonly model: SequentialModel<State, Input, Output>;
  private readonly stepsPerResult: number;
  private readonly objects = new Map<string | number, WatchedObject<State, Input, Output>>();
  private readonly open = new Map<number, { object: WatchedObject<State, Input, Output>; index: number }>();
  /** The keys of the objects whose last search reached the step limit. */
  private readonly undecided = new Set<string | number>();
  private bad: BadWindow<Input, Output> | null = null;
  /**
   * The number of invocations and results so far, on all objects. An operation's id is its invocation's
   * position.
   */
  private position = 0;

  constructor(
    model: SequentialModel<State, Input, Output>,
    { initial, stepsPerAnswer = DEFAULT_STEPS_PER_RESULT }: WatchOptions<NoInfer<State>> = {},
  ) {
    this.model = withInitialState(model, initial);
    this.stepsPerResult = stepsPerAnswer;
  }

  /** The verdict so far. `not-linearizable` is final. */
  get verdict(): LinearizabilityVerdict {
    if (this.bad !== null) return 'not-linearizable';
    return this.undecided.size > 0 ? 'unknown' : 'linearizable';
  }

  /** The operations that cannot be linearized, or null. */
  get window(): BadWindow<Input, Output> | null {
    return this.bad;
  }

  /** Records an invocation, and returns its id. Without a later result, its outcome is unknown. */
  invoke(process: ProcessName, input: Input): number {
    const key = this.model.partition?.(input) ?? '';
    let object = this.objects.get(key);
    if (object === undefined) {
      const timeline = new Timeline(this.model);
      object = {
        key,
        timeline,
        search: new LinearizationSearch(this.model, timeline),
        operations: [],
        order: [],
      };
      this.objects.set(key, object);
    }
    const index = object.timeline.invoke(input);
    const id = this.position++;
    object.operations.push({ process, input, invokedAt: id });
    object.order.push(2 * index);
    this.open.set(id, { object, index });
    return id;
  }

  /** Records that the operation took effect with this result. Returns the verdict so far. */
  ok(id: number, output: Output): LinearizabilityVerdict {
    const { object, index } = this.takePending(id);
    const { timeline, search, operations, order } = object;
    const answeredAt = this.position++;
    const operation = operations[index];
    if (operation !== undefined) {
      // Copy the fields explicitly: a spread with new fields creates a V8 hidden class each time.
      const { process, input, invokedAt } = operation;
      operations[index] = { process, input, invokedAt, output, answeredAt };
    }
    order.push(2 * index + 1);
    search.reconsider(timeline.spanAt(index));
    timeline.complete(index, output);
    return this.checkObject(object);
  }

  /** Records that the operation definitely had no effect. Returns the verdict so far. */
  fail(id: number): LinearizabilityVerdict {
    const { object, index } = this.takePending(id);
    const { timeline, search, order } = object;
    order.splice(order.lastIndexOf(2 * index), 1);
    search.reconsider(timeline.spanAt(index));
    timeline.fail(index);
    return this.checkObject(object);
  }

  /** Records that the outcome will remain unknown. */
  info(id: number): void {
    this.takePending(id);
  }

  private checkObject(object: WatchedObject<State, Input, Output>): LinearizabilityVerdict {
    if (this.bad !== null) return this.verdict;
    const { key, timeline, search, operations } = object;
    const isFirst = !this.undecided.has(key);
    const isLinearizable = search.run({ left: this.stepsPerResult });
    if (isLinearizable === null) this.undecided.add(key);
    else this.undecided.delete(key);
    if (isLinearizable === false) {
      const position =
        operations[timeline.returns.at(-1) ?? missing('result')]?.answeredAt ?? missing('result');
      this.bad = atOnce(findBadWindow(this.model, object, { position, isFirst }, { left: WINDOW_STEPS }));
    }
    return this.verdict;
  }

  private takePending(id: number): { object: WatchedObject<State, Input, Output>; index: number } {
    const found = this.open.get(id);
    if (found === undefined) throw new Error(`linearizability watch: operation ${id} is not pending`);
    this.open.delete(id);
    return found;
  }
}
