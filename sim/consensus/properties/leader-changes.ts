import { moment } from '../../primitives/clock/duration.ts';
import type { Micros } from '../../primitives/clock/micros.ts';
import type { NodeIndex, ProcessTypes } from '../../primitives/process/process.ts';
import { warning } from '../../checks/property/claim.ts';
import type { Claim } from '../../checks/property/claim.ts';
import type { Monitor } from '../../checks/property/property.ts';
import { memberWatch } from '../members/member-watch.ts';
import type { Leadership, ObservedCluster } from '../members/observed-cluster.ts';
import { operationLabelOf } from '../plans/declared-requests.ts';

/** A member that returns can depose a leader, and by bad luck the next one too. */
const MIN_ELECTIONS = 4;

/** An election needs a round trip, and a heartbeat one more, so a shorter timeout is no fault of the library. */
const MIN_TIMEOUT_IN_LATENCIES = 4;

/** A clock that is further off changes the timeouts of its member noticeably. */
const MAX_DRIFT_PPM = 100_000;

/** The elections since the last fault or operation. */
interface QuietPeriod {
  readonly since: Micros;
  elections: number;
}

/** Warns if a connected majority does not keep its leader while no fault and no operation occurs. */
export class LeaderChanges implements Monitor<ProcessTypes> {
  readonly parts: readonly Monitor<ProcessTypes>[];
  private readonly cluster: ObservedCluster;
  private leader: Leadership | null = null;
  private period: QuietPeriod = { since: 0, elections: 0 };
  private worst = this.period;

  constructor(cluster: ObservedCluster) {
    this.cluster = cluster;
    this.parts = [cluster, memberWatch(cluster.view, cluster.reader, () => this.update())];
  }

  onFault(): void {
    this.restart();
  }

  onConditions(): void {
    this.restart();
  }

  onRequest(_node: NodeIndex, _id: number, body: unknown): void {
    if (operationLabelOf(body) !== undefined) this.restart();
  }

  claims(): readonly Claim[] {
    const { since, elections } = this.worst;
    if (elections < MIN_ELECTIONS) return [];
    const remedy =
      this.cluster.reader.declared.electionTimeout === undefined
        ? "If its election timeout is too short for this run's latency, declare consensus.electionTimeout."
        : 'Check why a leader steps down, or why its heartbeats do not keep a follower from campaigning.';
    const reason = `loses one leader after another: ${elections} were elected without a new fault or operation, after ${moment(since).slice(0, -4)}`;
    return [warning('a connected majority', reason, remedy)];
  }

  private restart(): void {
    this.period = { since: this.cluster.view.now, elections: 0 };
  }

  private update(): void {
    const leader = this.cluster.leader();
    if (leader === null || (leader.node === this.leader?.node && leader.term === this.leader.term)) return;
    this.leader = leader;
    if (!this.isUndisturbed()) return this.restart();
    this.period.elections += 1;
    if (this.period.elections > this.worst.elections) this.worst = this.period;
  }

  /** Heartbeats that are lost, late or waiting for a retransmission explain an election. */
  private isUndisturbed(): boolean {
    const { majority, isCertain, backoffs, view, reader } = this.cluster;
    const { electionTimeout = Infinity } = reader.declared;
    const isReliable = (from: NodeIndex, to: NodeIndex): boolean => {
      const { loss, latency } = view.link(from, to);
      return loss === 0 && latency[1] * MIN_TIMEOUT_IN_LATENCIES <= electionTimeout;
    };
    return (
      isCertain &&
      majority.every((node) => Math.abs(view.driftPpm(node)) <= MAX_DRIFT_PPM) &&
      backoffs.timeAmong(majority, this.period.since) === 0 &&
      majority.every((from) => majority.every((to) => from === to || isReliable(from, to)))
    );
  }
}
