import type { SequentialModel } from '../spec/sequential-model.ts';

/** The `returnsAt` of an operation that has not returned, or never will. */
export const OPEN = 2 ** 31 - 1;

/** An operation on one object, with the bookkeeping of the linearizability search. */
export interface OperationSpan<Input, Output> {
  readonly input: Input;
  /** The result, or undefined while the outcome is unknown. */
  output: Output | undefined;
  /** The number of returns that precede the operation's invocation. */
  readonly invokedAfter: number;
  /**
   * The number of returns that precede the operation's own return, or {@link OPEN} if it has not returned.
   */
  returnsAt: number;
  /** The operation's bit in the sets of pending operations. Concurrent operations never share a slot. */
  readonly slot: number;
  /** The index of the operation that previously used this slot, or -1. */
  readonly previousInSlot: number;
  /** Whether the operation definitely had no effect. */
  failed: boolean;
  /**
   * Whether the operation never changes a state. This field and the following ones depend on `output`, so
   * `classify` computes them at the invocation and again at the return.
   */
  observes: boolean;
  /** Whether the operation is valid in every state. */
  isTotal: boolean;
  /** Whether the operation is valid in every state, and always leads to the same one. */
  overwrites: boolean;
  /** The operation's equivalence class. Operations of the same class are interchangeable. */
  kind: number;
}

/**
 * The history of one object, indexed by its returns. Only invocations occur between two returns, so an
 * operation can take effect before the n-th return if at most n returns precede its invocation. Pending
 * operations are assigned reusable slots, so that a few bits record which of them have taken effect (Lowe,
 * "Testing for linearizability", 2017).
 */
export class Timeline<State, Input, Output> {
  readonly spans: OperationSpan<Input, Output>[] = [];
  /** The index of the operation that each return belongs to. */
  readonly returns: number[] = [];
  /**
   * For each return, the first operation that was invoked after the previous return. An extra entry covers
   * the operations after the last return.
   */
  private readonly firstSpans: number[] = [0];
  private readonly model: SequentialModel<State, Input, Output>;
  private readonly freeSlots: number[] = [];
  private readonly lastInSlot: number[] = [];
  private readonly kinds = new Map<string | number, number>();

  constructor(model: SequentialModel<State, Input, Output>) {
    this.model = model;
  }

  /** The number of slots, which is the largest number of concurrent operations so far. */
  get slots(): number {
    return this.lastInSlot.length;
  }

  /** Records an invocation, and returns the operation's index. */
  invoke(input: Input): number {
    const index = this.spans.length;
    const slot = this.freeSlots.pop() ?? this.lastInSlot.length;
    const previousInSlot = this.lastInSlot[slot] ?? -1;
    this.lastInSlot[slot] = index;
    this.spans.push({
      input,
      output: undefined,
      invokedAfter: this.returns.length,
      returnsAt: OPEN,
      slot,
      previousInSlot,
      failed: false,
      observes: false,
      isTotal: false,
      overwrites: false,
      kind: 0,
    });
    this.classify(index);
    return index;
  }

  /** Records that an operation returned with this output. */
  complete(index: number, output: Output): void {
    const span = this.spanAt(index);
    span.output = output;
    span.returnsAt = this.returns.length;
    this.classify(index);
    this.returns.push(index);
    this.firstSpans.push(this.spans.length);
    this.freeSlots.push(span.slot);
  }

  /** Records that an operation definitely had no effect. */
  fail(index: number): void {
    const span = this.spanAt(index);
    span.failed = true;
    this.lastInSlot[span.slot] = span.previousInSlot;
    this.freeSlots.push(span.slot);
  }

  /** Returns the operation with the given index. */
  spanAt(index: number): OperationSpan<Input, Output> {
    const span = this.spans[index];
    if (span === undefined) throw new Error(`timeline: there is no operation ${index}`);
    return span;
  }

  /**
   * Returns the index of the first operation that was invoked after return number `frontier - 1` of the
   * history, counting returns from 0.
   */
  firstSpan(frontier: number): number {
    return this.firstSpans[frontier] ?? this.spans.length;
  }

  private classify(index: number): void {
    const { model } = this;
    const span = this.spanAt(index);
    const { input, output } = span;
    span.observes = model.observes?.(input, output) ?? false;
    span.overwrites = model.overwrites?.(input, output) ?? false;
    span.isTotal = span.overwrites || (model.isTotal?.(input, output) ?? false);
    span.kind = this.kindOf(index, input, output);
  }

  private kindOf(index: number, input: Input, output: Output | undefined): number {
    if (this.model.kindOf === undefined) return index;
    const key = this.model.kindOf(input, output);
    const known = this.kinds.get(key);
    if (known !== undefined) return known;
    this.kinds.set(key, this.kinds.size);
    return this.kinds.size - 1;
  }
}
