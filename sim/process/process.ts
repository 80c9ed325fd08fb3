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

/** The current condition of a node's disk. */
export interface DiskCondition {
  readonly isFull: boolean;
  /** The time that a write takes to become durable. */
  readonly latency: MicrosRange;
}

/** The parts of a run's profile that apply only to programs and their servers. */
export interface ProgramTiming {
  /** The additional time of an SQL statement, and of a request to cancel one, in microseconds. Default: none. */
  readonly statementLatency?: MicrosRange;
  /** The time for which some handlers keep their program busy, in microseconds. Default: none. */
  readonly handlerLatency?: MicrosRange;
  /** The time for which TCP may delay an acknowledgement, in microseconds. Default: none. */
  readonly ackDelay?: Micros;
  /** The number of open calls at which ready-made workloads skip further calls to a busy program. Default: no limit. */
  readonly maxOpenCalls?: number;
}

/** The current condition of another node, and of the links to and from it. */
export interface PeerCondition<T extends ProcessTypes> {
  readonly process: Process<T>;
  /** Whether the peer is running, and messages get through in both directions. */
  readonly isReached: boolean;
  /** Whether the peer's machine has lost power. Default: false. */
  readonly isPoweredOff?: boolean;
  /** The latency of the slower direction. */
  readonly latency: MicrosRange;
  readonly loss: number;
  /** The reading of the peer's clock. */
  readonly clock: Micros;
  readonly disk: DiskCondition;
}

/** A disk event that can trigger a fault: a save starts, a save becomes durable, or a file changes. */
export type DiskMoment = 'save' | 'saved' | 'change';

/** The deployment state of a node that has two versions. It survives crashes. */
export interface NodeVersion {
  /**
   * Whether the node is a migration: its old version does nothing, and its next version runs until it has
   * succeeded once.
   */
  readonly isMigration: boolean;
  /** The version that the node uses for future starts. */
  installed: Version;
  /** The version that the node last started with. */
  running: Version;
  /**
   * Whether the installed version has yet to start, or the migration has yet to succeed. Later steps of the
   * deployment wait for that.
   */
  isChanging: boolean;
}

/**
 * An extended outbox for processes that host programs. It also gives access to the other nodes, the node's
 * disk and the faults.
 */
export interface HostOutbox<T extends ProcessTypes> extends NamedOutbox<T> {
  /** The names of all nodes, by index. */
  readonly nodes: readonly string[];
  readonly disk: DiskCondition;
  /**
   * Replaces the durable image immediately, without blocking the process. It is for processes that record
   * unsynced data in the image, and model disk latency with their own timer. With `moment`, the call triggers
   * the faults that wait for the start or the end of a save.
   */
  keep(durable: T['Durable'], moment?: 'save' | 'saved'): void;
  /** The number of times that the node's machine has lost power. */
  readonly powerLosses?: number;
  /**
   * The node's deployment state, or null or absent if it has only one version. A program receives SIGTERM
   * when another version is installed. It restarts by itself, and records here which version it runs and when
   * the change is complete.
   */
  readonly version?: NodeVersion | null;
  /**
   * All requests that the system's `requests` option declares, whether or not this run's plan contains them.
   */
  readonly statedRequests?: readonly unknown[];
  readonly profile?: ProgramTiming;
  /** Whether any fault has been injected in this run so far. */
  followsFault?(): boolean;
  /** Whether the recovery phase has begun, so that no more faults are injected. */
  isRecovering?(): boolean;
  /** Fires the first timer of another node on the same machine immediately. */
  wake?(node: NodeIndex): void;
  /**
   * Returns the condition of another node, for a process that uses that node's disk without sending messages.
   */
  peer?(node: NodeIndex): PeerCondition<T>;
  /** Reports that the process has changed a file, which can trigger a fault. */
  changed?(): void;
  /**
   * Returns the armed crash that this disk event triggers, or null. The process must then terminate itself in
   * the middle of its step. `handled` lists the signals that do not terminate it; those are delivered after
   * the step.
   */
  takeCrash?(moment: DiskMoment, handled: readonly string[]): { readonly signal?: string } | null;
  /**
   * Reports that this database's session with a client has reached a phase, such as a commit. A kill that
   * waits for the phase is injected after the step. Returns `connection` or `session` if a triggered fault
   * requires the process to close it, or else null. `matches` compares the statement with a trigger's pattern.
   */
  reach?(
    phase: SessionPhase,
    client: NodeIndex,
    matches?: (pattern: string) => boolean,
  ): 'connection' | 'session' | null;
  /** Whether a fault currently makes the node's name lookups fail. */
  isDnsDown?(): boolean;
  /** The number of the event that the process is handling. Absent if events are not numbered. */
  readonly event?: number;
  /**
   * Records a local action of the process in the trace. No property sees it, and it does not affect the run.
   * `action` is called only if the run is traced. The method is absent if the run can never be traced.
   */
  tell?(action: () => TracedAction): void;
}

/** A local action of a step, which appears only in the trace. */
export interface TracedAction {
  /** The action, in the process's own data format. {@link ReportFormatters.action} formats it. */
  readonly did?: unknown;
  /**
   * The resources that the action read, such as file paths; `changes` lists those that it changed. The causal
   * chain links a read to the last change.
   */
  readonly reads?: readonly string[];
  readonly changes?: readonly string[];
  /** The machine or server that owns the resources, if several nodes share them. Default: the node itself. */
  readonly on?: string;
  /**
   * The group that the action belongs to, such as a transaction. A report that shows one action of a group
   * shows all of them.
   */
  readonly of?: string;
  /** For a timer that fired, the number of the event that set it. */
  readonly since?: number;
}

/** An alias of {@link TracedAction}, kept for compatibility. */
export type ToldAction = TracedAction;
