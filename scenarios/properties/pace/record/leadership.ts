import type { LogIndex } from '../../../../core/raft/index.ts';
import type { Micros } from '../../../../sim/index.ts';
import type { MemberState } from '../../cluster.ts';
import { holdsForMajority, lastIndexOf } from '../../tracking/log-reading.ts';
import { PeerStream } from './peer-stream.ts';
import type { Step } from '../../tracking/steps/step.ts';

/** What the messages of one leader show, from its election until it steps down. Times are by its clock. */
export class Leadership {
  readonly electedAt: Micros;
  /** The index of the first entry of the term. */
  readonly firstIndex: LogIndex;
  /** By node: the messages exchanged with its latest incarnation. */
  readonly streams: (PeerStream | undefined)[] = [];
  /** Whether TimeoutNow has been sent, after which the leader has no lease. */
  hasHandedOver = false;

  /** `election` is the step in which the member has become leader. */
  constructor(election: Step) {
    this.electedAt = election.now;
    this.firstIndex = lastIndexOf(election.before.durable.log) + 1;
  }

  /** Returns the stream to an incarnation of a peer, which begins with the first message to it. */
  streamTo(peer: number, incarnation: number): PeerStream {
    const known = this.streams[peer];
    if (known?.incarnation === incarnation) return known;
    const stream = new PeerStream(incarnation);
    // A forwarded request names only the node, which may have joined as another member since.
    stream.awaited = known?.awaited ?? [];
    this.streams[peer] = stream;
    return stream;
  }

  /** Returns whether a field has reached `least` for a majority of the voters. The leader counts itself. */
  majorityHas(state: MemberState, field: 'acknowledged' | 'round' | 'contactAt', least: number): boolean {
    return holdsForMajority(
      state.configuration.members,
      ({ id }) => id === state.fixed.self || (this.streams[id]?.[field] ?? -Infinity) >= least,
    );
  }

  /** Returns whether the responses so far entitle the leader to this share of a lease, even with the worst drift of the clocks. */
  hasLease(state: MemberState, now: Micros, share: number): boolean {
    const { leaderLeaseTimeout, heartbeatTimeout, clockDriftPpm } = state.fixed.options;
    const lease = Math.min(leaderLeaseTimeout, heartbeatTimeout * (1 - (2 * clockDriftPpm) / 1e6) - 2);
    return !this.hasHandedOver && this.majorityHas(state, 'contactAt', now - share * lease + 1);
  }
}
