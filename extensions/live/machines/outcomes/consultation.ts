import { isLeader, termAt } from '../../../../core/raft/index.ts';
import type { MachineTypes, RaftState } from '../../../../core/raft/index.ts';
import type { NodeIndex } from '../../../../sim/index.ts';
import type { PeerNetwork } from '../../peers/peer-network.ts';
import type { BatchId } from './batch-run.ts';
import { PeerReports } from './peer-reports.ts';
import type { FailureReport } from './peer-reports.ts';

/**
 * How long a new leader lets its followers try the entries of earlier terms before it decides that one of their commands
 * has failed, in milliseconds, if nobody can have acknowledged that command. A follower may have applied it.
 */
const TRIAL_MS = 2_000;

/** How long an empty member that has asked to join is expected, in milliseconds. It asks again until it is a member. */
const JOIN_MS = 10_000;

/** How long a member waits at a batch before it warns, in milliseconds. */
export const WARNING_MS = 3_000;

/** The services of a member that a {@link Consultation} uses. */
export interface ConsultationPort {
  /** The member's `machineVersion`, or 0. */
  readonly version: number;
  /** Returns Raft's state. During a step, that is the state before it. */
  raft(): RaftState<MachineTypes>;
  readonly network: Pick<PeerNetwork, 'heard' | 'notify'>;
  nameOf(node: NodeIndex): string;
  /** Transfers leadership to a voter, or to any one that is not suspended. */
  handOver(target: NodeIndex | null): void;
}

/** Says whom a member must have asked about a batch whose outcome it does not know, and that it has not appended itself. */
export class Consultation {
  readonly peers: PeerReports;
  private readonly port: ConsultationPort;
  /** The term in which this member has last had to decide an earlier leader's entry, and when it first had to. */
  private trial = { term: 0, since: 0 };
  /** The batch that this member has last left to an older voter. */
  private deferral = { key: -1, warnAt: Infinity };
  /** When each empty member has last asked to join, also through another member. */
  private readonly askedAt = new Map<NodeIndex, number>();

  /** Those of them that were voters then. */
  private readonly replacements = new Set<NodeIndex>();

  constructor(port: ConsultationPort) {
    this.port = port;
    this.peers = new PeerReports((to, notice) => port.network.notify(to, notice));
  }

  onBlank(peer: NodeIndex): void {
    this.askedAt.set(peer, performance.now());
    if (this.voters.includes(peer)) this.replacements.add(peer);
  }

  /** Stops expecting an empty member, because an operator has removed its name by force. */
  giveUp(peer: NodeIndex): void {
    this.askedAt.delete(peer);
  }

  request(key: number): void {
    this.peers.request(key, this.port.raft().durable.term, this.port.network.heard());
  }

  /** Returns whether it may run a batch, because no peer that it reaches knows of a failure. `isWanted` if the leader waits for that. */
  mayTry(batch: BatchId, isWanted: boolean): boolean {
    const raft = this.port.raft();
    if (isLeader(raft) && this.port.network.heard().length === 0) return true;
    return (isLeader(raft) || isWanted || this.hasLeaderPassed(batch)) && this.haveReported(batch.key, false);
  }

  /**
   * Returns whether a command that throws here has failed. `isSettled` if the log says that a leader has passed the batch.
   *
   * Another version of the service may have applied and acknowledged the command, unless its entry rules that out. Only
   * that member can tell it from a command that throws everywhere, so all must have tried it.
   */
  decides(batch: BatchId, isSettled: boolean): boolean {
    const { key, version, logsSuccess } = batch;
    const raft = this.port.raft();
    if (version > this.port.version) return false;
    // The leader has no record of a batch whose result it has got in a snapshot.
    if (!isLeader(raft)) return this.hasLeaderPassed(batch) && this.missing(key).length === 0;
    if (logsSuccess !== true || isSettled || this.peers.hasAnyPassed(key))
      return this.missing(key).length === 0;
    const mustTry = this.isInTrial();
    return this.port.network.heard().length === 0 || this.haveReported(key, mustTry);
  }

  /**
   * Returns whether a leader leaves a batch of an earlier version to the voters that still have that version. Call it if
   * release 0.4.0 has appended the batch, and may have reported a failure that nobody has stored. If a command throws for
   * such a voter, or it takes long to try the batch, this hands over to it. If that takes long too, it warns.
   */
  defers({ key, version, term }: BatchId, warn: (text: string) => void): boolean {
    const { role, durable } = this.port.raft();
    // A leader in between may have had the new version, and acknowledged the command.
    if (role.kind !== 'leader' || termAt(durable.log, role.firstIndex - 1) !== term) return false;
    const older = this.heardVoters.filter((peer) => peer.version === version);
    const witness = older.find(({ next, state }) => next === key && state === 'waiting');
    const voter = witness ?? older.find(({ id }) => !this.peers.hasTried(id, key, durable.term));
    if (voter === undefined) return false;
    if (voter === witness || !this.isInTrial()) this.port.handOver(voter.id);
    if (this.deferral.key !== key) this.deferral = { key, warnAt: performance.now() + WARNING_MS };
    if (performance.now() > this.deferral.warnAt) {
      this.deferral.warnAt = Infinity;
      warn(
        `only ${this.port.nameOf(voter.id)} can tell whether a command of release 0.4.0 has failed. The cluster applies no further commands until it has caught up or is stopped`,
      );
    }
    return true;
  }

  /**
   * Returns the peers that have yet to try a batch. They include one that is about to take the place of a lost voter,
   * because its request to join removes that voter before it need be connected. A leader expects it for as long as it waits.
   */
  missing(key: number): readonly NodeIndex[] {
    const { durable, fixed } = this.port.raft();
    const joining = [...this.askedAt].filter(([, at]) => performance.now() - at < JOIN_MS).map(([id]) => id);
    if (isLeader(this.port.raft()))
      for (const peer of joining) if (this.replacements.has(peer)) this.askedAt.set(peer, performance.now());
    return [...new Set([...this.voters, ...joining, ...this.port.network.heard()])].filter(
      (peer) => peer !== fixed.self && !this.peers.hasTried(peer, key, durable.term),
    );
  }

  /** Returns the voter with the highest version, among those that have a higher one or have come further than `next`. */
  successor(next: number): NodeIndex | undefined {
    const { version } = this.port;
    const [best] = this.heardVoters
      .filter((peer) => peer.state !== 'suspended' && (peer.next > next || peer.version > version))
      .toSorted((a, b) => b.version - a.version || b.next - a.next);
    return best?.id;
  }

  /** The members that have a vote, or are going to get one. */
  private get voters(): readonly NodeIndex[] {
    const { members } = this.port.raft().configuration;
    return members.filter(({ suffrage }) => suffrage !== 'learner').map(({ id }) => id);
  }

  /** The connected voters that have reported. */
  private get heardVoters(): readonly (FailureReport & { readonly id: NodeIndex })[] {
    const heard = this.port.network.heard();
    return this.port.raft().configuration.members.flatMap(({ id, suffrage }) => {
      const report = this.peers.of(id);
      return report === undefined || suffrage !== 'voter' || !heard.includes(id) ? [] : [{ id, ...report }];
    });
  }

  /** Returns whether a leader still waits for its followers to try a batch. The first call in a term begins that time. */
  private isInTrial(): boolean {
    const { term } = this.port.raft().durable;
    if (this.trial.term !== term) this.trial = { term, since: performance.now() };
    return performance.now() - this.trial.since < TRIAL_MS;
  }

  private hasLeaderPassed({ key, term }: BatchId): boolean {
    const report = this.peers.of(this.port.raft().leader);
    // A journal does not say for which version a batch is meant.
    return (
      report !== undefined && key < report.next && (term !== null || report.version <= this.port.version)
    );
  }

  private haveReported(key: number, mustTry: boolean): boolean {
    return this.peers.isComplete(key, this.port.raft().durable.term, this.port.network.heard(), mustTry);
  }
}
