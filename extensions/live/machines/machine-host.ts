import type {
  Applied,
  MachineTypes,
  PausingMachine,
  RaftState,
  SnapshotRequest,
} from '../../../core/raft/index.ts';
import type { NodeIndex } from '../../../sim/index.ts';
import type { Fetch } from './fetch-channel.ts';
import type { Batched } from './batch-machine.ts';
import type { BatchRunner } from './outcomes/batch.ts';
import type { FailureRange } from './outcomes/earlier-releases/failure-range.ts';
import type { Outcomes } from './outcomes/outcomes.ts';

/**
 * Raft's InstallSnapshot request. In place of the state, it may carry a reference to data that the follower
 * must fetch.
 */
export type SnapshotOffer<M extends MachineTypes> = SnapshotRequest<Batched<M>>;

/**
 * Runs a user's state machine in a member. It stores the machine's state on disk and transfers it to other
 * members.
 */
export interface MachineHost<M extends MachineTypes> extends BatchRunner {
  /** The state machine that Raft runs, which wraps the user's machine. */
  readonly machine: PausingMachine<Batched<M>>;
  /** The size of the applied log entries, in bytes, above which the log is compacted. */
  readonly logBytes: number;
  /**
   * Opens the state machine's stored state, and must be called before any other method. `saved` holds the
   * state in the member's last saved snapshot, or is null if it has saved none.
   *
   * @throws {StateFileError} if the saved state is damaged, or was written by a streaming machine while this
   *   one is plain, or vice versa
   */
  open(folder: string, saved: { readonly state: unknown } | null): Promise<void>;
  /**
   * Makes the state of a snapshot durable. `write` saves Raft's persistent state, which contains that
   * snapshot.
   */
  save(state: unknown, write: () => Promise<void>): Promise<void>;
  /**
   * Checks that the machine's own files, which the next start needs, are still in place. `save` does so too
   * before it saves a new snapshot. Other saves do not depend on these files.
   *
   * @throws {DamagedStateFile} if one has been deleted or replaced
   */
  checkFiles(): void;
  /** Must be called whenever the member's whole state is durable. */
  onDurable(): void;
  /** Returns the failures in the batches that followers can fetch, from a position on. */
  storedFailures(position: number): Promise<FailureRange>;
  /** Evaluates a query against the member's local state. */
  query(state: unknown, query: M['Query']): M['Answer'];
  /** Sends a snapshot offer to a follower on behalf of Raft. */
  offer(to: NodeIndex, offer: SnapshotOffer<M>): void;
  /** Handles a snapshot offer from a leader. */
  onOffer(from: NodeIndex, offer: SnapshotOffer<M>): void;
  /** Responds to another member's fetch request. */
  serve(from: NodeIndex, request: unknown): Promise<unknown>;
  /**
   * Returns the content of a backup file. `head` is the beginning of that file, already encoded, with Raft's
   * snapshot and log. `state` is the machine state in that snapshot; any data that it refers to is appended.
   */
  backup(head: Buffer, state: unknown): Buffer | AsyncIterable<Buffer>;
  /** Discards any partly fetched state, which may belong to a cluster that has been replaced. */
  abandon(): void;
  close(): Promise<void>;
}

/** The services that a member provides to its {@link MachineHost}. */
export interface HostPort<M extends MachineTypes> {
  raft(): RaftState<Batched<M>>;
  readonly fetch: Fetch;
  /** The member's `machineVersion`, or 0. */
  readonly version: number;
  outcomes(): Outcomes;
  send(to: NodeIndex, offer: SnapshotOffer<M>): void;
  isConnected(peer: NodeIndex): boolean;
  /** Queues a snapshot offer as an input for Raft. */
  receive(from: NodeIndex, offer: SnapshotOffer<M>): void;
  /** Returns whether Raft would handle a message immediately. */
  isIdle(): boolean;
  /** Has Raft try again to apply the entry that the machine has postponed. */
  readonly resume: () => void;
  log(line: string): void;
  /** Logs a text, and also emits it as a warning, because a member need not have a log. */
  warn(text: string): void;
  halt(reason: string): void;
}

/**
 * The size of the parts in which a snapshot is fetched, in bytes. Parts are fetched one at a time, so that
 * heartbeats can pass between them.
 */
export const PART_BYTES = 512 * 1024;

/** How long data that another member is fetching is retained after its last request, in milliseconds. */
export const HOLD_MS = 60_000;

/**
 * The reason with which a member halts when it runs a plain state machine and the leader sends it a snapshot
 * of a streaming machine, or vice versa.
 */
export const MIXED_MACHINES =
  'one member has a plain machine and another a streaming one: all members of a cluster need the same kind';

/** The result of `applyOrPause` in a host's machine. */
export type AppliedBatch<M extends MachineTypes> = Applied<Batched<M>> | null;

/** The method `apply` of a host's machine, for which Raft calls `applyOrPause` instead. */
export function neverApplied(): never {
  throw new Error('a batch is applied only together with its log entry');
}
