import type { Micros } from '../../clock/micros.ts';
import type { Disk, HostOutbox, Input, NodeIndex, Process, ProcessTypes } from '../../process/process.ts';
import type { SystemWords } from '../../property/system-words.ts';
import type { PropertyFamily } from '../../property/property.ts';

/**
 * A process that runs code with promises: what a step begins continues after the call has returned. The caller of the run
 * lets it settle ({@link World.settle}), and only then are the effects performed. Such a process may keep the outbox until
 * then, and is no pure function: it holds the program.
 */
export interface SettlingProcess<T extends ProcessTypes> extends Process<T> {
  /** Its first clock reading is within 20 ms of those of its kind, as on machines that synchronise their clocks. */
  readonly clock: 'synchronised';
  /**
   * Nodes whose processes name the same machine share its power, its clock and its disk, and reach each other without the network.
   * Absent: it has a machine of its own.
   */
  readonly machine?: string;
  /** Whether it does nothing but make the requests of the plan: reports count it among the clients. Absent: no. */
  readonly isClient?: boolean;
  /** Whether it runs a module of the user's, whose functions a plan can call. Absent: no. */
  readonly takesCalls?: boolean;
  /** Whether it is a database server. Absent: no. */
  readonly isDatabase?: boolean;
  /** The properties of a system that states none. */
  defaultProperties?(
    this: void,
    system: { readonly requests: readonly unknown[]; readonly hasDatabase: boolean },
  ): readonly PropertyFamily<ProcessTypes>[];
  /** What a deployment does with it, once its code is loaded: see {@link HostOutbox.version}. Null or absent: nothing. */
  change?(this: void): 'upgrade' | 'migration' | null;
  /** What reports say of its messages and notes, and what is checked of every system that has such a process. */
  readonly words?: SystemWords;
  /** As {@link System.digestOf}, where it can be had quicker than from all fields. */
  digestOf?(this: void, payload: unknown): number;
  properties?(this: void): readonly PropertyFamily<ProcessTypes>[];
  /** The code that it runs, without packages: messages in its state were made from the texts in it. */
  sources?(this: void): readonly string[];
  /** Invariants that were stated with the node. A system that has any needs no properties of its own. */
  readonly invariants?: readonly PropertyFamily<ProcessTypes>[];
  /** Whether an answer to a request of the plan serves who has asked. Null: nobody was asked. Absent: every answer does. */
  isServed?(this: void, answer: unknown): boolean | null;
  /** Whether the process runs after a note of its own, which may say that it has ended or started again. Undefined: it does not say. */
  runsAfter?(this: void, note: unknown): boolean | undefined;
  /** The name of the fault that a note records, where a node such as a mock service injects faults itself. */
  faultIn?(this: void, note: unknown): string | undefined;
  /** What is checked beside that where the plan has requests, such as these. */
  requestProperties?(this: void, requests: readonly unknown[]): readonly PropertyFamily<ProcessTypes>[];
  start(self: NodeIndex, disk: Disk<T>, incarnation: number, now: Micros, out: HostOutbox<T>): T['State'];
  step(state: T['State'], input: Input<T>, now: Micros, out: HostOutbox<T>): T['State'];
  /** Whether the step that was called last goes on: otherwise it is over at once, which is quicker. */
  goesOn(this: void, state: T['State']): boolean;
  /** The step is over, with all that it has begun. Returns the state that follows, or throws what the program has thrown. */
  settled(state: T['State']): T['State'];
}

/** Whether a process runs code with promises. */
export function isSettling<T extends ProcessTypes>(process: Process<T>): process is SettlingProcess<T> {
  return 'settled' in process;
}
