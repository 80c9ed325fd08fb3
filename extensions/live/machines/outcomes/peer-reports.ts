import type { NodeIndex } from '../../../../sim/index.ts';
import { failuresAt } from './failure-record.ts';
import type { Failures } from './failure-record.ts';

/** What a member tells another one about the commands that have thrown on it. */
export interface FailureReport {
  readonly kind: 'failures';
  /** The id of the request to which it responds, or 0 if a leader sends it by itself. */
  readonly round: number;
  /** The sender's `machineVersion`, or 0. */
  readonly version: number;
  /** The key of the first batch that the sender has not applied. */
  readonly next: number;
  /** Whether the sender has tried that batch and waits for its outcome, or cannot apply it. */
  readonly state: 'running' | 'waiting' | 'suspended';
  readonly failures: Failures;
}

/** The notices with which members compare the outcomes of commands. */
export type OutcomeNotice =
  | { readonly kind: 'get-failures'; readonly round: number; readonly from: number }
  /** A follower tells its leader that it is suspended. */
  | { readonly kind: 'suspended' }
  | FailureReport;

/** The minimum time between two requests for the same batch, in milliseconds. It doubles up to `MAX_PAUSE_MS`. */
const MIN_PAUSE_MS = 20;
const MAX_PAUSE_MS = 1_000;

/** How long a leader waits for a connected peer's report, in milliseconds. */
const REPORT_MS = 1_000;

/** The requests for the reports about one batch and those after it. */
interface Round {
  readonly id: number;
  readonly key: number;
  readonly term: number;
  readonly startedAt: number;
  sentAt: number;
}

/** Asks the other members which commands have thrown on them, and keeps their responses. */
export class PeerReports {
  private readonly send: (to: NodeIndex, notice: OutcomeNotice) => void;
  private readonly reports = new Map<NodeIndex, FailureReport>();
  private round: Round | null = null;
  /** It starts at random, so that a response to the previous process is not mistaken for one to this process. */
  private rounds = Math.floor(Math.random() * 2 ** 48);

  constructor(send: PeerReports['send']) {
    this.send = send;
  }

  /** Requests the reports from a batch on, unless that has just been done. */
  request(key: number, term: number, peers: readonly NodeIndex[]): void {
    const now = performance.now();
    if (this.round?.key !== key || this.round.term !== term) {
      this.round = { id: (this.rounds += 1), key, term, startedAt: now, sentAt: -Infinity };
      this.reports.clear();
    }
    const { id, startedAt, sentAt } = this.round;
    if (now - sentAt < Math.min(Math.max(sentAt - startedAt, MIN_PAUSE_MS), MAX_PAUSE_MS)) return;
    this.round.sentAt = now;
    for (const peer of peers) this.send(peer, { kind: 'get-failures', round: id, from: key });
  }

  add(from: NodeIndex, report: FailureReport): void {
    if (report.round === this.round?.id) this.reports.set(from, report);
  }

  of(peer: NodeIndex): FailureReport | undefined {
    return this.reports.get(peer);
  }

  /** Returns the failures in a batch as the leader reports them, or else the fewest that any peer reports. */
  failuresAt(key: number, leader: NodeIndex): readonly number[] | undefined {
    let fewest: readonly number[] | undefined;
    for (const [peer, { failures }] of this.reports) {
      const found = failuresAt(failures, key);
      if (found !== undefined && peer === leader) return found;
      if (found !== undefined && found.length < (fewest?.length ?? Infinity)) fewest = found;
    }
    return fewest;
  }

  /**
   * Returns whether each of the peers has said what it knows about a batch, or has had enough time to. With `mustTry`,
   * a peer that has not come to that batch yet is waited for.
   */
  isComplete(key: number, term: number, peers: readonly NodeIndex[], mustTry: boolean): boolean {
    const { round } = this;
    if (round?.term !== term || key < round.key) return false;
    const isLate = performance.now() - round.startedAt > REPORT_MS;
    return peers.every((peer) => {
      const report = this.reports.get(peer);
      if (report === undefined) return isLate;
      return mustTry ? this.hasTried(peer, key, term) : !isCutShort(report, key, round);
    });
  }

  /** Returns whether a peer has said, in this term, that it has run a batch or cannot come to it. */
  hasTried(peer: NodeIndex, key: number, term: number): boolean {
    const [round, report] = [this.round, this.reports.get(peer)];
    if (round?.term !== term || key < round.key || report === undefined) return false;
    const { next, state } = report;
    const isPast = key < next || (key === next && state !== 'running') || state === 'suspended';
    return isPast && !isCutShort(report, key, round);
  }

  /** Returns whether a peer has completed a batch. */
  hasAnyPassed(key: number): boolean {
    return [...this.reports.values()].some(({ next }) => key < next);
  }
}

/** Returns whether a report may omit a batch only for lack of space. */
function isCutShort({ failures, next }: FailureReport, key: number, round: Round): boolean {
  return failures.to < next && failures.to <= key && key > round.key;
}
