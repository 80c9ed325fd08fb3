import type { Micros } from '../clock/micros.ts';
import type { Duration } from '../clock/duration.ts';

/** Index of a node in {@link System.nodes}, from 0. */
export type NodeIndex = number;

/**
 * The types of one kind of process. A system with several kinds of node, such as servers and clients, uses the unions
 * of their types.
 */
export interface ProcessTypes {
  /** The whole state, volatile and durable. Immutable. */
  readonly State: unknown;
  /** The disk image that survives a crash. Immutable; saved whole and atomically. */
  readonly Durable: unknown;
  /** A message between processes. Immutable. */
  readonly Message: unknown;
  /** A request of a client or an operator. */
  readonly Request: unknown;
  /** The response to a request. */
  readonly Response: unknown;
  /** An observation for reports and monitors, such as a log line or a state transition. */
  readonly Note: unknown;
}

/** The content of a process's disk at its start. */
export type Disk<T extends ProcessTypes> =
  | { readonly kind: 'durable'; readonly durable: T['Durable'] }
  | { readonly kind: 'blank' }
  /** `damaged` is set for programs: their files, some of them corrupted. */
  | { readonly kind: 'corrupt'; readonly damaged?: T['Durable'] };

/** Input event of a process: a message, a timer or a request. */
export type Input<T extends ProcessTypes> =
  | { readonly kind: 'receive'; readonly from: NodeIndex; readonly message: T['Message'] }
  | {
      readonly kind: 'timer';
      /** Index of the timer in {@link Process.timers}; `name` is its name there. */
      readonly timer: number;
      readonly name?: string;
    }
  | { readonly kind: 'request'; readonly id: number; readonly body: T['Request'] };

/**
 * The effects of a step, in order. An effect that follows a `save` takes place only once that save is durable; a crash
 * before then loses the save and all later effects.
 */
export interface Outbox<T extends ProcessTypes> {
  send(to: NodeIndex, message: T['Message']): void;
  /** Replaces the durable image, atomically. The process takes no input until the save is durable. */
  save(durable: T['Durable']): void;
  /**
   * Starts or restarts a one-shot timer, given by its index in {@link Process.timers}. The delay is uniform in
   * `[min, max]`, in microseconds of the node's clock.
   */
  setTimer(timer: number, min: Micros, max: Micros): void;
  clearTimer(timer: number): void;
  /**
   * Responds to a request, even one that another node received. Only the first response counts; an unknown id is
   * ignored.
   */
  respond(request: number, body: T['Response']): void;
  note(observation: T['Note']): void;
  /** Stops this node until it is restarted, because continuing would be unsafe. */
  halt(reason: string): void;
}

/**
 * A pure state machine, whose effects the simulator executes. Both functions depend only on their arguments, do not
 * keep the outbox, and return the next state (the same object if nothing changed).
 *
 * `now` is the node's clock in microseconds: monotonic, continuous across restarts, within the configured drift of true
 * time, and not comparable between nodes.
 */
export interface Process<T extends ProcessTypes> {
  /** Names of the process's timers. */
  readonly timers: readonly string[];
  /**
   * Returns the state after power-on. `incarnation` is a positive number that is unique to this start in the run;
   * derive ids and nonces from it.
   */
  start(self: NodeIndex, disk: Disk<T>, incarnation: number, now: Micros, out: Outbox<T>): T['State'];
  step(state: T['State'], input: Input<T>, now: Micros, out: Outbox<T>): T['State'];
}

/**
 * The placeholder state of a running program that has not exported its state yet. Properties see undefined,
 * and reports show no fields.
 */
export class UnseenState {
  toJSON(): object {
    return {};
  }
}

/** The placeholder state of a program that exposes no state. Properties and reports see `{}`. */
export class HiddenState {
  toJSON(): object {
    return {};
  }
}

/**
 * The effects of a step: messages, saves, timers and responses, in order. An effect that follows a `save` takes place
 * only once that save is durable. Timers are given by name or by index.
 */
export interface NamedOutbox<T extends ProcessTypes> extends Outbox<T> {
  /** Starts or restarts a one-shot timer, which fires after a random delay from `min` to `max`. A number is in microseconds. */
  setTimer(timer: number | string, min: Micros | Duration, max: Micros | Duration): void;
  clearTimer(timer: number | string): void;
}

/**
 * A node as a pure state machine. `start` and `step` depend only on their arguments, pass their effects to `out`, and
 * return the next state. `now` is the node's clock in microseconds.
 *
 * ```ts
 * const counter: Process<Types> = {
 *   timers: [],
 *   start: (_self, disk) => (disk.kind === 'durable' ? disk.durable : 0),
 *   step(count, input, _now, out) {
 *     if (input.kind !== 'request') return count;
 *     out.save(count + 1);
 *     out.respond(input.id, count + 1);
 *     return count + 1;
 *   },
 * };
 * ```
 */
export interface NamedProcess<T extends ProcessTypes> extends Process<T> {
  start(self: NodeIndex, disk: Disk<T>, incarnation: number, now: Micros, out: NamedOutbox<T>): T['State'];
  step(state: T['State'], input: Input<T>, now: Micros, out: NamedOutbox<T>): T['State'];
}
