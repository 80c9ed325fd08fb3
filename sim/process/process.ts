import type { Micros } from '../clock/micros.ts';
import type { MicrosRange, Version } from '../plan/fault-plan.ts';
import type { PropertyFamily } from '../property/property.ts';
import type { SystemWords } from '../system/system-words.ts';

/** A node of the simulated world: a small non-negative integer, the node's position in {@link System.nodes}. */
export type NodeIndex = number;

/**
 * The types that one kind of process deals in. A system whose nodes are of several kinds (servers and clients, say)
 * uses the unions of theirs.
 */
export interface ProcessTypes {
  /** Volatile and durable state together; immutable. */
  readonly State: unknown;
  /** What survives a crash; immutable, saved whole and atomically. */
  readonly Durable: unknown;
  /** What processes send each other; immutable. */
  readonly Message: unknown;
  /** What a client or an operator asks for. */
  readonly Request: unknown;
  /** What a process answers to a request. */
  readonly Response: unknown;
  /** What a process observes about itself: log lines, events, audit records, transitions. */
  readonly Note: unknown;
}

/** What a starting process finds on its disk. */
export type Disk<T extends ProcessTypes> =
  | { readonly kind: 'durable'; readonly durable: T['Durable'] }
  | { readonly kind: 'blank' }
  /** `damaged`: what it held, for a process that runs a program: its files are there, and some are damaged. */
  | { readonly kind: 'corrupt'; readonly damaged?: T['Durable'] };

/** What happens to a process. */
export type Input<T extends ProcessTypes> =
  | { readonly kind: 'receive'; readonly from: NodeIndex; readonly message: T['Message'] }
  | {
      readonly kind: 'timer';
      /** Its position in {@link Process.timers}, and its name there. */
      readonly timer: number;
      readonly name?: string;
    }
  | { readonly kind: 'request'; readonly id: number; readonly body: T['Request'] };

/**
 * What a process wants done, passed to the world effect by effect. Effects are ordered: what follows a `save` is
 * released only once that save is durable; a crash before that loses the save and all that follows it.
 */
export interface Outbox<T extends ProcessTypes> {
  send(to: NodeIndex, message: T['Message']): void;
  /** Replaces the durable image, atomically. The process takes no input until the save is durable. */
  save(durable: T['Durable']): void;
  /**
   * Arms (or re-arms) a timer to fire once after a delay that the world draws uniformly from `[min, max]`, both ends
   * included, in microseconds of the node's own clock. A timer is given by its position in the list.
   */
  setTimer(timer: number, min: Micros, max: Micros): void;
  clearTimer(timer: number): void;
  /** Answers a request, also one that another node was asked. Each is answered at most once; an unknown id is ignored. */
  respond(request: number, body: T['Response']): void;
  note(observation: T['Note']): void;
  /** Stops this node for good (until it is restarted), because going on would be unsafe. */
  halt(reason: string): void;
}

/**
 * A pure state machine; the world performs its effects. Both functions depend on nothing but their arguments, never
 * keep the outbox, and return the state that follows (the same object when nothing changed).
 *
 * `now` is the node's own clock in microseconds: monotonic, continuous across restarts, within the configured drift
 * of true time, and not comparable between nodes.
 */
export interface Process<T extends ProcessTypes> {
  /** The names of the timers. */
  readonly timers: readonly string[];
  /**
   * Powers on. `incarnation` is a positive number unique to this start in the whole run, drawn by the world: the
   * source of every id that the process ever needs.
   */
  start(self: NodeIndex, disk: Disk<T>, incarnation: number, now: Micros, out: Outbox<T>): T['State'];
  step(state: T['State'], input: Input<T>, now: Micros, out: Outbox<T>): T['State'];
}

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
  /** What is checked beside that where the plan has requests, such as these. */
  requestProperties?(this: void, requests: readonly unknown[]): readonly PropertyFamily<ProcessTypes>[];
  start(self: NodeIndex, disk: Disk<T>, incarnation: number, now: Micros, out: HostOutbox<T>): T['State'];
  step(state: T['State'], input: Input<T>, now: Micros, out: HostOutbox<T>): T['State'];
  /** Whether the step that was called last goes on: otherwise it is over at once, which is quicker. */
  goesOn(this: void, state: T['State']): boolean;
  /** The step is over, with all that it has begun. Returns the state that follows, or throws what the program has thrown. */
  settled(state: T['State']): T['State'];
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

/** Whether a process runs code with promises. */
export function isSettling<T extends ProcessTypes>(process: Process<T>): process is SettlingProcess<T> {
  return 'settled' in process;
}

/** An outbox that takes the names of timers, too. */
export interface NamedOutbox<T extends ProcessTypes> extends Outbox<T> {
  setTimer(timer: number | string, min: Micros, max: Micros): void;
  clearTimer(timer: number | string): void;
}

/** A process that sets its timers by name. Every world accepts it. */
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
