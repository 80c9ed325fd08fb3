// Properties: bounded-resends.
import type { ClusterContext, Payload } from '../../../cluster.ts';
import type { SafetyContext } from '../safety-context.ts';

/**
 * The number of times that the same entries may be sent to one peer within {@link ENTRY_WINDOW_INTERVALS}.
 * Once, plus once per loss, is normal.
 */
const MAX_ENTRY_SENDS = 32;

/** The length of the window for counting resent entries, in heartbeat intervals. */
const ENTRY_WINDOW_INTERVALS = 8;

/**
 * The number of times that the same snapshot may be sent to one peer within {@link SNAPSHOT_WINDOW_TIMEOUTS}.
 * An unacknowledged snapshot is resent after each heartbeat timeout, which makes five, and a slow save can
 * shift one more into the window.
 */
const MAX_SNAPSHOT_SENDS = 6;

/** The length of the window for counting resent snapshots, in heartbeat timeouts. */
const SNAPSHOT_WINDOW_TIMEOUTS = 4;

/**
 * Checks bounded-resends: a leader does not keep sending the same entries or snapshot to the same peer. Empty
 * heartbeats do not count, because every read causes one. Sends at the same instant count once, because old
 * responses arrive together when a clog or stall ends, and each may trigger a resend.
 */
export class Resends {
  private readonly safety: SafetyContext;
  private readonly nodes: number;
  private readonly entries: SendCounter;
  private readonly snapshots: SendCounter;

  constructor(safety: SafetyContext, { heartbeatInterval, heartbeatTimeout }: ClusterContext['options']) {
    this.safety = safety;
    this.nodes = safety.isMember.length;
    this.entries = new SendCounter(this.nodes, MAX_ENTRY_SENDS, ENTRY_WINDOW_INTERVALS * heartbeatInterval);
    this.snapshots = new SendCounter(
      this.nodes,
      MAX_SNAPSHOT_SENDS,
      SNAPSHOT_WINDOW_TIMEOUTS * heartbeatTimeout,
    );
  }

  /** Counts an outgoing append or snapshot. */
  onSend(node: number, to: number, payload: Payload): void {
    if (payload.kind === 'append') {
      // Entries are counted regardless of the leader's term.
      if (payload.entries.length > 0)
        this.countSend(this.entries, node, to, payload.prevIndex + 1, 0, payload.to);
    } else if (payload.kind === 'snapshot') {
      // Snapshots are counted per term, because a new leader does not know what was sent before.
      this.countSend(this.snapshots, node, to, payload.snapshot.index, payload.term, payload.to);
    }
  }

  /**
   * Counts one send and checks the limit. `member` is the peer's incarnation, because a new incarnation needs
   * everything again.
   */
  private countSend(
    counter: SendCounter,
    node: number,
    to: number,
    index: number,
    term: number,
    member: number,
  ): void {
    this.safety.exercised['bounded-resends'].add();
    const times = counter.record(node * this.nodes + to, { index, term, member }, this.safety.view.now);
    if (times <= counter.limit) return;
    this.safety.violate(
      'bounded-resends',
      node,
      `${this.safety.name(node)} sends ${this.safety.name(to)} the same entries or snapshot too often.`,
      `at most ${counter.limit} times within ${counter.window} µs`,
      `${times} times ${counter === this.snapshots ? `the snapshot at ${index}` : `the entries from ${index} on`}`,
      to,
    );
  }
}

/** The identity of the entries or the snapshot that a leader sends to a peer. */
interface Content {
  readonly index: number;
  readonly term: number;
  readonly member: number;
}

/** The latest series of sends of the same content from one node to another. */
interface SendSeries {
  readonly content: Content;
  /** The true times of the first and the last send. */
  readonly firstAt: number;
  lastAt: number;
  /** The number of different instants at which the content was sent. */
  count: number;
}

/**
 * Counts, for each ordered pair of nodes, consecutive sends of the same content. The count restarts when its
 * window has passed.
 */
class SendCounter {
  readonly limit: number;
  readonly window: number;
  /** One record per ordered pair, at the index `sender * nodeCount + receiver`. */
  private readonly series: (SendSeries | undefined)[];

  constructor(nodes: number, limit: number, window: number) {
    this.limit = limit;
    this.window = window;
    this.series = Array.from({ length: nodes * nodes }, () => undefined);
  }

  /** Records a send, and returns the number of sends of this content in the current window. */
  record(pair: number, content: Content, now: number): number {
    const series = this.series[pair];
    if (
      series === undefined ||
      !isSameContent(series.content, content) ||
      now - series.firstAt > this.window
    ) {
      this.series[pair] = { content, firstAt: now, lastAt: now, count: 1 };
      return 1;
    }
    if (series.lastAt !== now) series.count += 1;
    series.lastAt = now;
    return series.count;
  }
}

function isSameContent(a: Content, b: Content): boolean {
  return a.index === b.index && a.term === b.term && a.member === b.member;
}
