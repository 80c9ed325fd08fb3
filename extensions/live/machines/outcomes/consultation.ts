import { isLeader } from '../../../../core/raft/index.ts';
import type { MachineTypes, RaftState } from '../../../../core/raft/index.ts';
import type { NodeIndex } from '../../../../sim/index.ts';
import type { PeerNetwork } from '../../peers/peer-network.ts';
import type { BatchId } from './batch-run.ts';
import { PeerReports } from './peer-reports.ts';

/**
 * How long a new leader lets its followers try the entries of earlier terms before it decides that one of their commands
 * has failed, in milliseconds, if nobody can have acknowledged that command. A follower may have applied it.
 */
const TRIAL_MS = 2_000;

/** The services of a member that a {@link Consultation} uses. */
export interface ConsultationPort {
  /** The member's `machineVersion`, or 0. */
  readonly version: number;
  /** Returns Raft's state. During a step, that is the state before it. */
  raft(): RaftState<MachineTypes>;
  readonly network: Pick<PeerNetwork, 'heard' | 'notify'>;
}

/** Says whom a member must have asked about a batch whose outcome it does not know, and that it has not appended itself. */
export class Consultation {
  readonly peers: PeerReports;
  private readonly port: ConsultationPort;
  /** The term in which this member has last had to decide an earlier leader's entry, and when it first had to. */
  private trial = { term: 0, since: 0 };

  constructor(port: ConsultationPort) {
    this.port = port;
    this.peers = new PeerReports((to, notice) => port.network.notify(to, notice));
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
    if (this.trial.term !== raft.durable.term)
      this.trial = { term: raft.durable.term, since: performance.now() };
    const mustTry = performance.now() - this.trial.since < TRIAL_MS;
    return this.port.network.heard().length === 0 || this.haveReported(key, mustTry);
  }

  /** Returns the peers that have yet to try a batch. They include one that is about to take the place of a lost voter. */
  missing(key: number): readonly NodeIndex[] {
    const { durable, fixed } = this.port.raft();
    return [...new Set([...this.voters, ...this.port.network.heard()])].filter(
      (peer) => peer !== fixed.self && !this.peers.hasTried(peer, key, durable.term),
    );
  }

  /** Returns the voter with the highest version, among those that have a higher one or have come further than `next`. */
  successor(next: number): NodeIndex | undefined {
    const { version } = this.port;
    const heard = this.port.network.heard();
    const [best] = this.voters
      .flatMap((id) => {
        const report = this.peers.of(id);
        return report === undefined || !heard.includes(id) ? [] : [{ id, ...report }];
      })
      .filter((peer) => peer.state !== 'suspended' && (peer.next > next || peer.version > version))
      .toSorted((a, b) => b.version - a.version || b.next - a.next);
    return best?.id;
  }

  private get voters(): readonly NodeIndex[] {
    const { members } = this.port.raft().configuration;
    return members.filter(({ suffrage }) => suffrage === 'voter').map(({ id }) => id);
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
