import type { NodeIndex } from '../../../../../sim/index.ts';
import { lookupIn } from './failure-range.ts';
import type { FailureRange } from './failure-range.ts';

/** A request for the failures from a position on. If the leader sends it, a follower first tries the batch there. */
export interface ReportRequest {
  readonly kind: 'get-failures';
  readonly round: number;
  readonly from: number;
}

/** The response to a {@link ReportRequest}, in the form of release 0.5.0. */
export interface Report {
  readonly kind: 'failures';
  readonly round: number;
  /** The sender's `machineVersion`, or 0. */
  readonly version: number;
  /** The position of the first batch that the sender has not run to its end. */
  readonly next: number;
  /** Whether that batch has thrown there, or the sender cannot come to it. */
  readonly state: 'running' | 'waiting' | 'suspended';
  readonly failures: FailureRange;
}

/** The minimum time between two requests about the same batch, in milliseconds. */
const PAUSE_MS = 200;

/** Asks other members about one batch at a time, and keeps their responses. */
export class Reports {
  private readonly send: (to: NodeIndex, request: ReportRequest) => void;
  private readonly received = new Map<NodeIndex, Report & { readonly at: ReturnType<typeof lookupIn> }>();
  /** The id starts at random, so that a response to the previous process is not mistaken for one to this process. */
  private round = { id: Math.floor(Math.random() * 2 ** 48), position: -1, term: -1, sentAt: 0 };

  constructor(send: Reports['send']) {
    this.send = send;
  }

  request(peers: readonly NodeIndex[], position: number, term: number): void {
    if (this.round.position !== position || this.round.term !== term) {
      this.round = { id: this.round.id + 1, position, term, sentAt: -Infinity };
      this.received.clear();
    }
    if (performance.now() - this.round.sentAt < PAUSE_MS) return;
    this.round.sentAt = performance.now();
    for (const peer of peers) this.send(peer, { kind: 'get-failures', round: this.round.id, from: position });
  }

  add(from: NodeIndex, report: Report): void {
    if (report.round === this.round.id) this.received.set(from, { ...report, at: lookupIn(report.failures) });
  }

  /**
   * Returns the failures that a peer has reported for a batch in a term. It returns null if the peer has tried the batch
   * and does not know them, and undefined if it has yet to try it, or to say so.
   */
  of(peer: NodeIndex, position: number, term: number): readonly number[] | null | undefined {
    const report = this.round.term === term ? this.received.get(peer) : undefined;
    if (report === undefined) return undefined;
    const { next, state } = report;
    const hasTried = position < next || state === 'suspended' || (position === next && state === 'waiting');
    return report.at(position) ?? (hasTried && position === this.round.position ? null : undefined);
  }
}
