import type { Micros } from '../../primitives/clock/micros.ts';
import type { MicrosRange, NodeRef } from '../../primitives/plan/fault-plan.ts';
import type { ProgramTiming } from '../../primitives/process/host-outbox.ts';
import type { Disk, NodeIndex, Process, ProcessTypes } from '../../primitives/process/process.ts';
import type { InvariantGuard, Standing, WorldView } from '../../checks/property/world-view.ts';
import type { AcceptanceControls, AcceptancePhase } from './acceptance.ts';
import type { FaultModel } from './fault-limits.ts';
import type { StateDefinition } from './state-definition.ts';

/** One node of a {@link System}. */
export interface NodeSpec<T extends ProcessTypes> {
  /** Unique name in plans, traces and reports, such as `ctrl1`. */
  readonly name: string;
  /**
   * `member`: a node of the cluster. `client`: its messages reach a member as requests, and responses return over the
   * network as messages. `service`: outside the cluster, but exchanges plain messages with members.
   */
  readonly group: 'member' | 'client' | 'service';
  readonly process: Process<T>;
  /** The process after an upgrade. Default: none; a program holds both of its versions itself. */
  readonly next?: Process<T>;
  /** Disk content before the first start. */
  readonly disk: Disk<T>;
  /** Whether the node runs from the start of the run. Otherwise a `start` fault powers it on. */
  readonly autostart: boolean;
}

/** Returns the node with `changed` applied to the process of each of its versions. */
export function withProcesses<T extends ProcessTypes>(
  node: NodeSpec<T>,
  changed: (process: Process<T>) => Process<T>,
): NodeSpec<T> {
  return { ...node, process: changed(node.process), ...(node.next && { next: changed(node.next) }) };
}

/** Network behaviour in the absence of faults. Rates are fractions from 0 to 1. */
export interface NetworkProfile {
  /** One-way latency between members, in microseconds: uniform, inclusive. */
  readonly latency: MicrosRange;
  /** One-way latency between a member and a client or service. Default: `latency`. */
  readonly clientLatency?: MicrosRange;
  /** The names of the nodes in each region. Default: there are no regions. */
  readonly regions?: Readonly<Record<string, readonly string[]>>;
  /** The one-way latencies between nodes in different regions. The last item that names both regions applies. */
  readonly distances?: readonly { readonly between: readonly string[]; readonly latency: MicrosRange }[];
  readonly loss: number;
  /** Whether `loss` applies only until the recovery begins. Default: false. */
  readonly lossEndsWithFaults?: boolean;
  readonly duplicate: number;
  /** `any`: messages can be reordered. `fifo`: each link preserves their order. */
  readonly order: 'any' | 'fifo';
  /** Bytes per second on each link, measured by {@link System.sizeOf}. Default: unlimited. */
  readonly bandwidth?: number;
}

/** Disk behaviour in the absence of faults. */
export interface DiskProfile {
  /** Time until a save is durable, in microseconds. With `[0, 0]`, it is durable within the step. */
  readonly latency: MicrosRange;
  /**
   * Whether a pure process commits in groups: the inputs that are waiting when a save begins share that save, so their
   * own saves take no time. Default: each save takes its own time.
   */
  readonly groupCommit?: boolean;
}

/** Clock behaviour in the absence of faults. */
export interface ClockProfile {
  /** Max clock drift, in parts per million. Each node's constant drift is uniform within ± this value. */
  readonly driftPpm: number;
}

/** The network, disks and clocks of a run, as JSON. */
export interface WorldProfile extends ProgramTiming {
  readonly network: NetworkProfile;
  readonly disk: DiskProfile;
  readonly clocks: ClockProfile;
}

/**
 * Low-level description of a system for {@link RunSpec}: its nodes, and how to classify and hash their messages.
 * `defineSystem` derives one.
 */
export interface System<T extends ProcessTypes> {
  readonly nodes: readonly NodeSpec<T>[];
  /** Node names in the order of a rolling upgrade, one list per step. Unlisted nodes upgrade in any order. */
  readonly deployment?: readonly (readonly string[])[];
  /** The requests from which plans are drawn, if known. Programs use them to tell which nodes are servers. */
  readonly requests?: readonly unknown[];
  /** Whether mock services inject only the faults that a request forces. Default: false. */
  readonly sparesMocks?: boolean;
  /** Kinds of message, request and response. Each kind has its own random streams on every link. */
  readonly messageKinds: readonly string[];
  /** Index in {@link messageKinds} of a payload's kind. */
  kindOf(payload: T['Message'] | T['Request'] | T['Response']): number;
  /** A 32-bit digest of a payload, for the run's hash. Called on every delivery, so it must be cheap. */
  digestOf(payload: T['Message'] | T['Request'] | T['Response']): number;
  /** Size in bytes, for links with limited bandwidth. */
  sizeOf?(payload: T['Message'] | T['Request'] | T['Response']): number;
  /**
   * Returns the message with which a host refuses a client's request, after a `crash` with a signal has killed its
   * process. Default: none, so the host is as silent as after a power loss.
   */
  refusalOf?(request: T['Request']): T['Message'] | undefined;
  /** The state parts that monitors can name in {@link Monitor.stepsOf}. Default: none; monitors receive every step. */
  readonly stateParts?: StateParts<T>;
  /**
   * Returns the id of the property that a timer or a kind of message helps to guarantee. If such events cause
   * an event storm, summaries name that property's headline beside it.
   */
  propertyServedBy?(subject: string): string | undefined;
  /**
   * Resolves a symbol such as `@leader` to its current nodes, best match first. If there is none, the fault is skipped.
   */
  resolve(symbol: NodeRef, view: WorldView<T>): readonly NodeIndex[];
  /** The symbols that a custom generator may use. Default: none. */
  readonly symbols?: readonly NodeRef[];
  /** The states that faults and requests can wait for, by name, in addition to the kinds of message. */
  readonly states?: ReadonlyMap<string, StateDefinition<T>>;
  /** A fault that would exceed these limits is skipped. Default: no limits. */
  readonly faultModel?: FaultModel<T['State']>;
  /** The groups of nodes that run the same code, which the signature of a failure does not tell apart. Default: none. */
  readonly instances?: readonly (readonly string[])[];
  /** The symbols that stand for one node at a time, such as `@leader`. Default: none. */
  readonly roles?: readonly NodeRef[];
  /**
   * Returns what the trace records if a step has changed a node's role, or undefined. `before` is undefined at a start.
   * Default: the trace has no roles.
   */
  roleChange?(
    node: NodeIndex,
    before: T['State'] | undefined,
    after: T['State'],
  ): { readonly role: string | null; readonly term?: string } | undefined;
  /** Maps a request of the plan to its receiver and body at this moment. Null skips the request. */
  translate(
    node: NodeRef,
    body: unknown,
    view: WorldView<T>,
  ): { readonly node: NodeIndex; readonly body: T['Request'] } | null;
  /** Creates the phase after the recovery, in which the system must show that it works. Default: none. */
  acceptance?(controls: AcceptanceControls<T>): AcceptancePhase<T>;
  /** A number that changes whenever the system makes progress, such as a commit. Used by {@link RunSpan.stall}. */
  progress?(view: WorldView<T>): number;
  /** Source texts of the nodes' code, if known. Reports use them to separate a message's fixed text from its values. */
  sources?(): readonly string[];
  /** How current the data of a node must be, if it is a member of a consensus cluster. */
  standingOf?(node: NodeIndex, view: WorldView<T>): Standing | undefined;
  /** Set by the host, which alone can see the calls of its clock. */
  readonly invariantGuard?: InvariantGuard;
  /** Describes what the system is still waiting for, or null if nothing. Shown when a run stalls. */
  pending?(view: WorldView<T>): string | null;
}

/** The named parts of a state, for monitors that need only the changes of some parts. */
export interface StateParts<T extends ProcessTypes> {
  /** The names of the parts. There can be at most 30. */
  readonly names: readonly string[];
  /**
   * Returns a bit mask of the parts that a step has changed, by their index in {@link names}. It is called
   * after every step.
   */
  changed(before: T['State'], after: T['State']): number;
}

/** The phases of a run, in microseconds of true time. */
export interface RunSpan {
  /** Duration of fault injection: faults occur in `[0, chaos)`. Requests can also come during the recovery. */
  readonly chaos: Micros;
  /**
   * Duration of the recovery, in which all faults are healed, all nodes run, and liveness properties must come true.
   */
  readonly recovery: Micros;
  /**
   * The duration to which the recovery may grow while a property waits for programs to recover, and repeats requests
   * to find out. Default: properties do neither.
   */
  readonly maxRecovery?: Micros;
  /**
   * The time by which a property that waits may move all clocks ahead, to pass a deadline that is hidden in data. It
   * needs `maxRecovery`. Default: 0.
   */
  readonly maxClockJump?: Micros;
  /**
   * Ends the recovery early after this long without {@link System.progress}; detected within twice this time. Must
   * exceed every property's time bound. Default: no limit.
   */
  readonly stall?: Micros;
  /**
   * The maximum number of events per virtual second. A busier system violates `no-storm`, which ends the run.
   * It is checked in blocks of this many events. Default: 100,000, plus 2,000 per node.
   */
  readonly eventsPerSecond?: number;
}
