import type { Micros } from '../clock/micros.ts';
import type { MicrosRange, SessionPhase, Version } from '../plan/fault-plan.ts';
import type { DiskModel } from './disk-model.ts';
import type { NamedOutbox, NodeIndex, Process, ProcessTypes } from './process.ts';

/** The current condition of a node's disk. */
export interface DiskCondition {
  readonly isFull: boolean;
  /** Whether a sync of unsynced data fails. Default: false. */
  readonly failsSyncs?: boolean;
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
  /** What a power loss can take from files. Default: the rules with which traces without a model were recorded. */
  readonly diskModel?: DiskModel;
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

/** The services that a world gives to programs: facts about the run and the other nodes, fault triggers and tracing. */
export interface HostServices<T extends ProcessTypes> {
  /** The number of times that the node's machine has lost power. */
  readonly powerLosses: number;
  /**
   * The node's deployment state, or null if it has only one version. A program receives SIGTERM
   * when another version is installed. It restarts by itself, and records here which version it runs and when
   * the change is complete.
   */
  readonly version: NodeVersion | null;
  /**
   * All requests that the system's `requests` option declares, whether or not this run's plan contains them.
   */
  readonly statedRequests: readonly unknown[];
  /** Whether the system has `faults: 'none'`, so that mock services draw no faults. */
  readonly sparesMocks?: boolean;
  /** The timing of programs and their servers in this run. */
  readonly profile: ProgramTiming;
  /** Whether any fault has been injected in this run so far. */
  followsFault(): boolean;
  /** Whether the recovery phase has begun, so that no more faults are injected. */
  isRecovering(): boolean;
  /** Fires the first timer of another node on the same machine immediately. */
  wake(node: NodeIndex): void;
  /**
   * Returns the condition of another node, for a process that uses that node's disk without sending messages.
   */
  peer(node: NodeIndex): PeerCondition<T>;
  /** Reports that the process has changed a file, which can trigger a fault. */
  changed(): void;
  /**
   * Returns the armed crash that this disk event triggers, or null. The process must then terminate itself in
   * the middle of its step. `handled` lists the signals that do not terminate it; those are delivered after
   * the step.
   */
  takeCrash(moment: DiskMoment, handled: readonly string[]): { readonly signal?: string } | null;
  /**
   * Reports that this database's session with a client has reached a phase, such as a commit. A kill that
   * waits for the phase is injected after the step. Returns `connection` or `session` if a triggered fault
   * requires the process to close it, or else null. `matches` compares the statement with a trigger's pattern.
   */
  reach(
    phase: SessionPhase,
    client: NodeIndex,
    matches?: (pattern: string) => boolean,
  ): 'connection' | 'session' | null;
  /**
   * Reports that the program reads the clock again within its step. Returns the length of the pause that begins here, or
   * 0. The process must move its clocks ahead by that time. Its state, its messages and its later effects wait for the
   * end of the pause. `where` returns the source line of the reading.
   */
  takePause(where: () => string): Micros;
  /** Whether a fault currently makes the node's name lookups fail. */
  isDnsDown(): boolean;
  /** The number of the event that the process is handling. */
  readonly event: number;
  /**
   * Records a local action of the process in the trace. No property sees it, and it does not affect the run.
   * `action` is called only if the run is traced.
   */
  tell(action: () => TracedAction): void;
  /** Whether the run is traced. A process may then do more work for `tell`, but must behave the same. Default: false. */
  readonly isTraced?: boolean;
}

/**
 * An extended outbox for processes that host programs. It also gives access to the other nodes, the node's
 * disk and the faults.
 *
 * A world provides all {@link HostServices}. They are optional here, because the public types let a user pass
 * an outbox without them to a program's `start` and `step`.
 */
export interface HostOutbox<T extends ProcessTypes> extends NamedOutbox<T>, Partial<HostServices<T>> {
  /** The names of all nodes, by index. */
  readonly nodes: readonly string[];
  readonly disk: DiskCondition;
  /**
   * Replaces the durable image immediately, without blocking the process. It is for processes that record
   * unsynced data in the image, and model disk latency with their own timer. With `moment`, the call triggers
   * the faults that wait for the start or the end of a save.
   */
  keep(durable: T['Durable'], moment?: 'save' | 'saved'): void;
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
  /** The code behind the step, innermost first. Each frame has the form `name (file:line)`. */
  readonly stack?: readonly string[];
}
