import type { Machine, MachineTypes, RaftState, SnapshotRequest } from '../../core/raft/index.ts';
import type { NodeIndex } from '../../sim/index.ts';
import type { Fetch } from './fetches.ts';
import type { Packed } from './packed-machine.ts';

/** Raft's message with a snapshot. Instead of the state, it may name what the follower has to fetch. */
export type Offer<M extends MachineTypes> = SnapshotRequest<Packed<M>>;

/** Runs a user's machine in a member: keeps its state on the disk, and brings it to other members. */
export interface MachineHost<M extends MachineTypes> {
  /** What Raft runs. */
  readonly machine: Machine<Packed<M>>;
  /** The log is compacted when its applied entries have more bytes. */
  readonly logBytes: number;
  /**
   * Comes first. `saved` is the state in the snapshot that the member has saved last, or null if it has saved none.
   *
   * @throws {StateFileError} if that is of the other kind of machine, or damaged
   */
  open(folder: string, saved: { readonly state: unknown } | null): Promise<void>;
  /** Makes the state of a snapshot durable. `write` saves Raft's image, which has that snapshot. */
  save(state: unknown, write: () => Promise<void>): Promise<void>;
  /** Answers a query from the member's own state. */
  answer(state: unknown, query: M['Query']): M['Answer'];
  /** Raft wants a follower to get a snapshot. */
  offer(to: NodeIndex, offer: Offer<M>): void;
  /** A leader has sent one. */
  offered(from: NodeIndex, offer: Offer<M>): void;
  /** Answers a fetch of another member. */
  serve(from: NodeIndex, question: unknown): Promise<unknown>;
  /** The content of a backup. `head` has Raft's image, whose snapshot has this state. */
  backup(head: Buffer, state: unknown): Buffer | AsyncIterable<Buffer>;
  /** Forgets what it has fetched so far, which may be of a cluster that was replaced. */
  abandon(): void;
  close(): Promise<void>;
}

/** What a host needs of its member. */
export interface HostPort<M extends MachineTypes> {
  raft(): RaftState<Packed<M>>;
  readonly fetch: Fetch;
  send(to: NodeIndex, offer: Offer<M>): void;
  /** Whether a peer is connected, and is of a version that fetches snapshots. */
  fetches(peer: NodeIndex): boolean;
  /** Gives Raft the message when it takes its next input. */
  receive(from: NodeIndex, offer: Offer<M>): void;
  /** Whether Raft would take a message at once. */
  isIdle(): boolean;
  log(line: string): void;
  halt(reason: string): void;
}

/** A snapshot is fetched in parts of this size, one at a time, so that heartbeats pass between them. */
export const PART_BYTES = 512 * 1024;

/** What another member has begun to fetch is kept for so long after its last question. */
export const HOLD_MS = 60_000;

/** Why a member halts that is offered the snapshot of the other kind of machine. */
export const MIXED_MACHINES =
  'one member has a plain machine and another a streaming one: all members of a cluster need the same kind';
