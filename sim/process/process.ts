import type { Micros } from '../clock/micros.ts';
import type { MicrosRange, SessionPhase, Version } from '../plan/fault-plan.ts';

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

/** The state of a running program that has exported none so far: undefined to properties, and without fields in reports. */
export class UnseenState {
  toJSON(): object {
    return {};
  }
}

/** The state of a program that is to show none to properties: `{}` to them, and in reports. */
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
  setTimer(timer: number | string, min: Micros, max: Micros): void;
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

/** How a disk behaves at present. */
export interface DiskCondition {
  readonly isFull: boolean;
  /** How long it takes to make something durable. */
  readonly latency: MicrosRange;
}

/** Another node, and the way to it and back, at present. */
export interface PeerCondition<T extends ProcessTypes> {
  readonly process: Process<T>;
  /** Whether it runs, and messages get through in both directions. */
  readonly isReached: boolean;
  /** Whether its machine has lost power. Absent: no. */
  readonly isPoweredOff?: boolean;
  /** Of the worse direction. */
  readonly latency: MicrosRange;
  readonly loss: number;
  /** What its clock shows. */
  readonly clock: Micros;
  readonly disk: DiskCondition;
}

/** What a process does with its disk, and a fault can wait for. */
export type DiskMoment = 'save' | 'saved' | 'change';

/** The versions of a node that a deployment changes. It lasts through crashes. */
export interface NodeVersion {
  /** Whether its old version does nothing, and its next one runs until it has succeeded once. */
  readonly isMigration: boolean;
  /** What it starts with from now on. */
  installed: Version;
  /** What it has started with last. */
  running: Version;
  /** Whether the installed version has yet to start, or a migration to succeed: other nodes wait for that. */
  isChanging: boolean;
}

/** An outbox that knows the nodes, and the disk of its own. */
export interface HostOutbox<T extends ProcessTypes> extends NamedOutbox<T> {
  /** The names of all nodes, by their position. */
  readonly nodes: readonly string[];
  readonly disk: DiskCondition;
  /**
   * Replaces the durable image at once, and the process goes on: for processes that write down in it what a crash can still
   * lose, and wait for their disk by a timer. `moment`: faults that wait for a save take this for its begin, or its end.
   */
  keep(durable: T['Durable'], moment?: 'save' | 'saved'): void;
  /** How often its machine has lost power. */
  readonly powerLosses?: number;
  /**
   * Null or absent: its node has one version. A program gets SIGTERM when another one is installed. It starts again by itself, and
   * writes down here what it runs and when the change is over.
   */
  readonly version?: NodeVersion | null;
  /** The requests that the system states, whichever of them the plan has. */
  readonly statedRequests?: readonly unknown[];
  /** Whether any fault has struck in this run. */
  followsFault?(): boolean;
  /** Whether the time of faults is over. */
  isRecovering?(): boolean;
  /** Has the first timer of another node on its machine fire at once. */
  wake?(node: NodeIndex): void;
  /** For a process that uses the disk of another node without messages. */
  peer?(node: NodeIndex): PeerCondition<T>;
  /** The process has changed a file: faults can wait for that. */
  changed?(): void;
  /**
   * The crash that has waited for the moment which the process has just reached; null if none has. The process has to end itself
   * then, in the middle of its step. `handled`: signals that do not end it, and arrive after the step.
   */
  takeCrash?(moment: DiskMoment, handled: readonly string[]): { readonly signal?: string } | null;
  /**
   * A database session with a client has reached a phase. A kill that waits for it strikes after the step. Returns what the
   * process has to end itself; null if nothing.
   */
  reach?(phase: SessionPhase, client: NodeIndex): 'connection' | 'session' | null;
  /** Whether a fault makes its name lookups fail. */
  isDnsDown?(): boolean;
  /** The number of the event that the process handles. Absent: events have none. */
  readonly event?: number;
  /**
   * Tells the trace what the process does on its own machine: no property sees it, and the run is the same without. `action` is
   * called only if there is a trace. Absent: there never is one.
   */
  tell?(action: () => ToldAction): void;
}

/** An effect of a step that stands in the trace alone. */
export interface ToldAction {
  /** What was done, in the process's own terms: {@link SystemWords.action} has words for it. */
  readonly did?: unknown;
  /** What it has read, and what it has changed, such as files by their paths: an answer follows from the last change. */
  readonly reads?: readonly string[];
  readonly changes?: readonly string[];
  /** The machine or server that has these things, where several nodes use them. Absent: they are the node's own. */
  readonly on?: string;
  /** What it is a part of, such as a transaction: who tells of one part tells of all. */
  readonly of?: string;
  /** The number of the event that has set the timer which has fired. */
  readonly since?: number;
}
