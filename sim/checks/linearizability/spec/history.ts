/** A client, which has at most one operation in progress. */
export type ProcessName = string | number;

/** Invocations and results as clients observed them, in real-time order. */
export type History<Input, Output> = readonly HistoryEvent<Input, Output>[];

/** The invocation or the result of an operation, with Jepsen's event types. */
export type HistoryEvent<Input, Output> =
  | { readonly kind: 'invoke'; readonly process: ProcessName; readonly input: Input }
  /** The operation took effect, with this result. */
  | { readonly kind: 'ok'; readonly process: ProcessName; readonly output: Output }
  /** The operation had no effect, and never will. */
  | { readonly kind: 'fail'; readonly process: ProcessName }
  /** The outcome is unknown: it may take effect at any time, or never. The same holds without any result. */
  | { readonly kind: 'info'; readonly process: ProcessName };

/** An operation of a history. Positions are indexes of events, from 0. */
export interface Operation<Input, Output> {
  readonly process: ProcessName;
  readonly input: Input;
  /** The result; missing if the outcome is unknown. */
  readonly output?: Output;
  readonly invokedAt: number;
  /** Position of the result; missing if the outcome is unknown. */
  readonly answeredAt?: number;
}

/** Thrown for a malformed history: a process has two operations in progress, or a result without an invocation. */
export class HistoryError extends Error {
  /** Index of the offending event. */
  readonly position: number;

  constructor(position: number, message: string) {
    super(message);
    this.name = 'HistoryError';
    this.position = position;
  }
}
