import type { Disk, Input, Micros, NodeId, Outbox } from '../../process/process.ts';
import type { Durable } from './log.ts';
import type { MachineTypes } from './machine.ts';
import type { RaftMessage } from './message.ts';
import type { RaftNote } from './note.ts';
import type { RaftRequest, RaftResponse } from './request.ts';
import type { RaftState } from './state.ts';

/** Input event of a member: a message, a timer or a request. */
export type RaftInput<M extends MachineTypes> = Input<RaftMessage<M>, RaftRequest<M>>;

/** The outbox through which a Raft member's step emits its effects. */
export type RaftOutbox<M extends MachineTypes> = Outbox<
  RaftMessage<M>,
  Durable<M>,
  RaftResponse<M>,
  RaftNote
>;

/** One member of a Raft cluster as a pure state machine: its functions depend only on their arguments. */
export interface RaftProcess<M extends MachineTypes> {
  /** The names of the member's timers. A timer's id is its position in this list. */
  readonly timers: readonly string[];
  /** Returns the state after power-on. A member with an empty or corrupt disk adopts `incarnation` permanently. */
  start(
    self: NodeId,
    disk: Disk<Durable<M>>,
    incarnation: number,
    now: Micros,
    out: RaftOutbox<M>,
  ): RaftState<M>;
  /** Handles one input and returns the next state, or the same object if nothing changed. */
  step(state: RaftState<M>, input: RaftInput<M>, now: Micros, out: RaftOutbox<M>): RaftState<M>;
  /**
   * Proposes commands without a session, for a layer above Raft. They are not deduplicated, so they must be idempotent,
   * and the caller must bound them, since `maxPending` counts only client requests. Does nothing unless the member is
   * leader, or during a leadership transfer.
   */
  propose(
    state: RaftState<M>,
    commands: readonly M['Command'][],
    now: Micros,
    out: RaftOutbox<M>,
  ): RaftState<M>;
}
