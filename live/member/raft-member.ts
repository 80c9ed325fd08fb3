import type { Machine, MachineTypes, RaftOptions } from '../../core/raft/index.ts';
import type { StreamingMachine, StreamingMachineTypes } from '../machines/streaming/streaming-machine.ts';
import type { NodeStatus } from '../metrics/controller-monitor.ts';

/** What {@link startMember} needs to know. */
export interface MemberSettings<M extends MachineTypes> {
  /**
   * What the cluster replicates: the same on all members. States, commands and results are plain data, as JSON has it. A
   * command that throws changes nothing, and `propose` rejects with its error.
   */
  readonly machine: Machine<M>;
  /** Where this member keeps its state; no other one may use it. It is made if it is not there. */
  readonly folder: string;
  /**
   * The files of its certificate, of its key, and of the authorities that it trusts, in PEM. The certificate names the member:
   * its URI is `spiffe://DOMAIN/member/NAME`. {@link createIdentities} makes such files to try things out. They are
   * read again when they change.
   */
  readonly identity: { readonly cert: string; readonly key: string; readonly ca: string };
  /**
   * The members by their names, and where the others reach each, such as `{ a: '10.0.0.1:7000' }`. All that are named found the
   * cluster together when they are started for the first time; one that is started later joins it.
   */
  readonly members: Readonly<Record<string, string>>;
  /** Those of `members` that get the state without a vote. The others found the cluster without them. Absent: none. */
  readonly learners?: readonly string[];
  /** Where it listens, such as `0.0.0.0:7000`. Absent: at its address in `members`. */
  readonly listen?: string;
  /** How long `propose` and `read` try, in milliseconds. Absent: 10,000. */
  readonly timeout?: number;
  /** Called with the name of the leader when that is another one, and with null when there is none. */
  readonly onLeader?: (leader: string | null) => void;
  /** Called with a sentence when a connection is refused or lost, and about certificates. Absent: nothing is told. */
  readonly log?: (line: string) => void;
  /** Times and limits instead of {@link MEMBER_DEFAULTS}; the same on all members. */
  readonly raft?: Partial<RaftOptions>;
}

/** {@link MemberSettings} with a machine for a large state. */
export interface StreamingMemberSettings<M extends StreamingMachineTypes> extends Omit<
  MemberSettings<M>,
  'machine'
> {
  readonly machine: StreamingMachine<M>;
}

/** The settings with either kind of machine. */
export type AnyMemberSettings<M extends MachineTypes> =
  | MemberSettings<M>
  | StreamingMemberSettings<M & StreamingMachineTypes>;

/** The figures of a member, for a monitoring system. */
export interface MemberMetrics extends NodeStatus {
  /** How often it has written and synced its state since its start. */
  readonly saves: number;
  /** How long those saves took together. */
  readonly saveSeconds: number;
}

/** A running member of a Raft cluster. */
export interface RaftMember<M extends MachineTypes> {
  readonly name: string;
  /** The name of the leader, as far as this member knows; null if it knows of none. */
  readonly leader: string | null;
  /**
   * The members of whom more than half must run. One that has joined is among them as soon as it has caught up: before that, do not
   * stop another one.
   */
  readonly voters: readonly string[];
  /** The members that do not vote: learners, and those that are still catching up. */
  readonly learners: readonly string[];
  /**
   * Rejects when the member can go on no longer, such as with a disk that fails; resolves after {@link stop}. If nothing
   * handles it, Node ends the process.
   */
  readonly stopped: Promise<void>;
  /**
   * Has the cluster apply a command, once, and returns the result. Any member can be asked: it finds the leader, and asks again
   * after a change of leaders.
   *
   * @throws {RaftError} if the cluster does not answer in time
   * @throws {CommandTooLargeError} at once, if the command has more than {@link MAX_COMMAND_BYTES}
   */
  propose(command: M['Command']): Promise<M['Result']>;
  /**
   * Asks for something in the state that has all commands whose `propose` was done before (a linearizable read).
   *
   * @throws {RaftError} if the cluster does not answer in time
   */
  read(query: M['Query']): Promise<M['Answer']>;
  /**
   * Calls `onChange` with the answer to a query, and again whenever that is another one, until the function returned is called.
   * The first answer has every write that was acknowledged before. Later ones come from this member's own state: they never go
   * back, they pause while it is cut off, and commands that are applied together give one answer.
   */
  watch(query: M['Query'], onChange: (answer: M['Answer']) => void): () => void;
  /** Its figures as they are now. */
  metrics(): MemberMetrics;
  /**
   * Gives a learner a vote, as soon as it has caught up: then it is among the `voters`.
   *
   * @throws {RaftError} if the cluster does not answer in time, or there is no such member
   */
  promote(name: string): Promise<void>;
  /**
   * Makes a learner of a voter. If it leads, it makes another member lead first.
   *
   * @throws {RaftError} if the cluster does not answer in time, or could not go on without that vote
   */
  demote(name: string): Promise<void>;
  /**
   * Makes a voter the leader; without a name, the one with the longest log among those that do not lead.
   *
   * @throws {RaftError} if there is no such voter, or it does not take over in time
   */
  transferLeadership(name?: string): Promise<void>;
  /**
   * Removes a member that will not come back under its name, so that it does not count any more. One that runs is stopped by that.
   *
   * @throws {RaftError} if the cluster does not answer in time, or the last voter is to be removed
   */
  remove(name: string): Promise<void>;
  /**
   * Writes a new file with every write that was acknowledged before, for {@link restoreMember}. The cluster goes on meanwhile.
   *
   * @throws {RaftError} if the cluster does not answer in time, or the file is there already or cannot be written
   */
  backup(file: string): Promise<void>;
  /** Stops the member; a leader makes another member lead first. */
  stop(): Promise<void>;
}
