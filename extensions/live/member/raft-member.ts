import type { Machine, MachineTypes, RaftOptions } from '../../../core/raft/index.ts';
import type { StreamingMachine, StreamingMachineTypes } from '../machines/streaming/streaming-machine.ts';
import type { NodeStatus } from '../metrics/controller-monitor.ts';
import type { Duration } from '../../../sim/index.ts';

/** Settings of {@link startMember}. */
export interface MemberSettings<M extends MachineTypes> {
  /**
   * The replicated state machine, the same on all members. States, commands and results must be plain JSON. A command
   * that throws, or returns anything else, changes nothing, and `propose` rejects with its error.
   */
  readonly machine: Machine<M>;
  /**
   * Version of the state machine, an integer from 1. Raise it whenever `apply` accepts other commands than before, so
   * that members of both versions agree on which commands have failed. A command that throws must then change nothing,
   * also with a {@link StreamingMachine}. Default: none, which is older than 1.
   */
  readonly machineVersion?: number;
  /** Data directory, for this member only. Created if it does not exist. */
  readonly folder: string;
  /**
   * Paths of the PEM files with its certificate, its private key and the trusted CAs; reloaded when they change. The
   * certificate names the member by the URI `spiffe://DOMAIN/member/NAME`. {@link createIdentities} writes files for
   * tests.
   */
  readonly identity: { readonly cert: string; readonly key: string; readonly ca: string };
  /**
   * Addresses of the members by name, such as `{ a: '10.0.0.1:7000' }`. At their first start, they bootstrap the
   * cluster together; a member that starts later joins it.
   */
  readonly members: Readonly<Record<string, string>>;
  /**
   * Whether a member with an empty folder only joins an existing cluster, and never bootstraps one. Set it for every
   * start but the first of a new cluster. Default: false.
   */
  readonly join?: boolean;
  /** Names in `members` that replicate without voting. The others bootstrap the cluster without them. Default: none. */
  readonly learners?: readonly string[];
  /** Listen address, such as `0.0.0.0:7000`. Default: its address in `members`. */
  readonly listen?: string;
  /** Timeout of `propose` and `read`, including retries. A number is in milliseconds. Default: `'10s'`. */
  readonly timeout?: Duration | number;
  /** Called when the leader changes, with its name, or with null if there is none. */
  readonly onLeader?: (leader: string | null) => void;
  /** Receives log lines about the members' releases, refused or lost connections, certificates and the disk. Default: no logging. */
  readonly log?: (line: string) => void;
  /** Overrides of {@link MEMBER_DEFAULTS}. Must be the same on all members. */
  readonly raft?: RaftOverrides;
}

/** Some {@link RaftOptions}. A time is text, such as `'3s'`, or a number of microseconds. */
export type RaftOverrides = {
  readonly [K in keyof RaftOptions]?: K extends `${string}${'Interval' | 'Timeout' | 'Delay'}`
    ? RaftOptions[K] | Duration
    : RaftOptions[K];
};

/** {@link MemberSettings} with a {@link StreamingMachine}, for a large state. */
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

/** Metrics of a member, for a monitoring system. */
export interface MemberMetrics extends NodeStatus {
  /** Number of synced writes of its state since its start. */
  readonly saves: number;
  /** Total duration of those writes, in seconds. */
  readonly saveSeconds: number;
  /** Number of connections that it has refused since its start, or closed because they were too slow or too many. */
  readonly refusedConnections: number;
  /**
   * Why it applies no further commands, or null if it does. A member is suspended if `apply` throws for a command that
   * has succeeded on another member.
   */
  readonly suspension: string | null;
  /** The release of Lockstep that it runs, such as `0.5.0`. */
  readonly release: string;
}

/** A running member of a Raft cluster, as returned by {@link startMember}. */
export interface RaftMember<M extends MachineTypes> {
  readonly name: string;
  /** Name of the leader that this member knows of, or null. */
  readonly leader: string | null;
  /**
   * Names of the voters, a majority of which must run. A new or restored member lists itself here once it has caught
   * up; do not stop another one before that.
   */
  readonly voters: readonly string[];
  /** Names of the non-voting members: learners, and those that are still catching up. */
  readonly learners: readonly string[];
  /**
   * Resolves after {@link stop}. Rejects if the member halts, for example on a disk failure; unhandled, that ends the
   * process.
   */
  readonly stopped: Promise<void>;
  /**
   * Replicates a command, applies it once, and returns its result. Works on any member: it forwards to the leader, and
   * retries after a leader change.
   *
   * @throws {RaftError} on a timeout
   * @throws {CommandTooLargeError} if the command exceeds {@link MAX_COMMAND_BYTES}
   */
  propose(command: M['Command']): Promise<M['Result']>;
  /**
   * A linearizable read: the result reflects every `propose` that resolved before this call.
   *
   * @throws {RaftError} on a timeout
   */
  read(query: M['Query']): Promise<M['Answer']>;
  /**
   * Calls `onChange` with the result of a query, and again whenever that changes. Returns a function that unsubscribes.
   * The first result is linearizable. Later ones come from this member's state: they never go back, they pause while it
   * is partitioned, and a batch of commands gives one result.
   */
  watch(query: M['Query'], onChange: (response: M['Answer']) => void): () => void;
  /** Returns the current metrics. */
  metrics(): MemberMetrics;
  /**
   * Makes a learner a voter, once it has caught up.
   *
   * @throws {RaftError} on a timeout, or if there is no such member
   */
  promote(name: string): Promise<void>;
  /**
   * Makes a voter a learner. A leader transfers its leadership first.
   *
   * @throws {RaftError} on a timeout, or if the cluster would lose its quorum
   */
  demote(name: string): Promise<void>;
  /**
   * Transfers leadership to a voter. Default: the other voter with the longest log.
   *
   * @throws {RaftError} if there is no such voter, or it does not take over in time
   */
  transferLeadership(name?: string): Promise<void>;
  /**
   * Removes a member from the cluster. If it is running, it stops.
   *
   * @throws {RaftError} on a timeout, for the last voter, or unless `force` is set, for a lost leader with Lockstep 0.5.0
   * that may have acknowledged a command for which the others throw
   */
  remove(name: string, options?: { readonly force?: boolean }): Promise<void>;
  /**
   * Writes a backup for {@link restoreMember}, with every write acknowledged before this call. The cluster keeps
   * serving.
   *
   * @throws {RaftError} on a timeout, or if the file exists or cannot be written
   */
  backup(file: string): Promise<void>;
  /** Stops the member. A leader transfers its leadership first. */
  stop(): Promise<void>;
}
