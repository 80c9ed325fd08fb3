import type { Micros } from '../../primitives/clock/micros.ts';
import type { HostOutbox } from '../../primitives/process/host-outbox.ts';
import type { Disk, Input, NodeIndex, Process, ProcessTypes } from '../../primitives/process/process.ts';
import type { ReportFormatters } from '../../checks/property/report-formatters.ts';
import type { PropertyFamily } from '../../checks/property/property.ts';
import type { ReportedOperation } from '../../primitives/process/reported-operation.ts';

/**
 * A process that runs asynchronous code, so that a step continues after its call has returned. The caller of
 * the run lets its promises settle ({@link World.settle}), and only then are the effects performed. Such a
 * process may keep the outbox until then. It is not pure, because it holds a running program.
 */
export interface SettlingProcess<T extends ProcessTypes> extends Process<T> {
  /**
   * The node's initial clock reading is within 20 ms of those of other programs, as on machines with
   * synchronised clocks.
   */
  readonly clock: 'synchronised';
  /**
   * The name of the node's machine. Nodes on the same machine share its power, clock and disk, and
   * communicate over loopback. Default: a machine of its own.
   */
  readonly machine?: string;
  /**
   * Whether the process only sends the requests of the plan, so that reports count it as a client. Default:
   * false.
   */
  readonly isClient?: boolean;
  /** Whether the process runs a user's module whose functions a plan can call. Default: false. */
  readonly takesCalls?: boolean;
  /** Whether it runs a user's program that has no such functions, but can get HTTP requests with a path. Default: false. */
  readonly takesPaths?: boolean;
  /** Names the user's program that the process runs. Nodes with the same name are instances of one service. */
  readonly instanceOf?: string;
  /** Whether it runs a user's program that has the option `state`. Default: false. */
  readonly hasUserState?: boolean;
  /**
   * Returns the states through which the program has passed within the step that has led to a state, oldest first.
   * Default: none is known.
   */
  statesBefore?(this: void, state: unknown): readonly unknown[];
  /** Returns the nodes to which a TCP connection of the process only waits for its next retransmission. */
  peersInBackoff?(this: void, state: unknown): readonly NodeIndex[];
  /** Whether the process calls {@link HostOutbox.takePause}, so that a pause can begin within its step. Default: false. */
  readonly pausesInStep?: boolean;
  /** Whether the process is a database server. Default: false. */
  readonly isDatabase?: boolean;
  /** Returns the properties for a system that declares none. */
  defaultProperties?(
    this: void,
    system: { readonly requests: readonly unknown[]; readonly hasDatabase: boolean },
  ): readonly PropertyFamily<ProcessTypes>[];
  /**
   * Returns the process's role in a deployment, or null if it has none. It is known once the code is loaded.
   * See {@link HostOutbox.version}.
   */
  change?(this: void): 'upgrade' | 'migration' | null;
  /** The formatters for the process's messages and notes in reports. */
  readonly words?: ReportFormatters;
  /** A faster replacement for the default {@link System.digestOf}, which reads all fields. */
  digestOf?(this: void, payload: unknown): number;
  /** Returns the properties that are checked in every system that has such a process. */
  properties?(this: void): readonly PropertyFamily<ProcessTypes>[];
  /**
   * Returns the program's source code, without packages. Reports use it to find the templates of messages.
   */
  sources?(this: void): readonly string[];
  /** The invariants that were declared with the node. A system that has any needs no other properties. */
  readonly invariants?: readonly PropertyFamily<ProcessTypes>[];
  /**
   * Whether a response to a request of the plan counts as served, or null if it was never sent or was abandoned.
   * Default: every response counts.
   */
  isServed?(this: void, answer: unknown): boolean | null;
  /** Whether a response says that the client has abandoned its request, which no system's `isServed` then judges. */
  isAbandoned?(this: void, response: unknown): boolean;
  /**
   * Whether one of the process's notes shows that it has started (true) or exited (false). Returns undefined
   * for other notes.
   */
  runsAfter?(this: void, note: unknown): boolean | undefined;
  /** The name of the fault that a note records, where a node such as a mock service injects faults itself. */
  faultIn?(this: void, note: unknown): string | undefined;
  /** What a note reports of an operation of a client. Returns undefined for other notes. */
  operationIn?(this: void, note: unknown): ReportedOperation | undefined;
  /** Returns the additional properties for a plan that has requests such as the given ones. */
  requestProperties?(this: void, requests: readonly unknown[]): readonly PropertyFamily<ProcessTypes>[];
  start(self: NodeIndex, disk: Disk<T>, incarnation: number, now: Micros, out: HostOutbox<T>): T['State'];
  step(state: T['State'], input: Input<T>, now: Micros, out: HostOutbox<T>): T['State'];
  /**
   * Whether the most recent step has asynchronous work pending. If not, the step completes immediately, which
   * is faster.
   */
  goesOn(this: void, state: T['State']): boolean;
  /**
   * Completes a step after all its asynchronous work has settled. Returns the next state, or throws the
   * program's error.
   */
  settled(state: T['State']): T['State'];
}

/** Whether a process runs asynchronous code, as an ordinary program does. */
export function isSettling<T extends ProcessTypes>(process: Process<T>): process is SettlingProcess<T> {
  return 'settled' in process;
}
