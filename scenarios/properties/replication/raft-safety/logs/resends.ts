import type { Micros } from '../../../../../sim/index.ts';
import type { MessageOf } from '../../../tracking/steps/step.ts';
import { SafetyChecker } from '../safety-checker.ts';

/** By kind of message: how often the same content may be sent to one peer within a multiple of a setting. */
const LIMITS = {
  // Once, plus once per loss, is normal.
  append: { sends: 32, within: 8, unit: 'heartbeatInterval' },
  // An unacknowledged snapshot is resent after each heartbeat timeout, which makes five, and a slow save can shift one more
  // into the window.
  snapshot: { sends: 6, within: 4, unit: 'heartbeatTimeout' },
} as const;

/** The latest series of sends of the same content from one node to another. */
interface Series {
  readonly index: number;
  readonly term: number;
  /** The peer's incarnation, because a new one needs everything again. */
  readonly member: number;
  /** The true times at which the series ends, and of its last send. */
  readonly until: Micros;
  lastAt: Micros;
  /** The number of different instants at which the content was sent. */
  count: number;
}

/**
 * Checks bounded-resends: a leader does not keep sending the same entries or snapshot to the same peer. Empty
 * heartbeats do not count, because every read causes one. Sends at the same instant count once, because old
 * responses arrive together when a clog or stall ends, and each may trigger a resend.
 */
export class Resends extends SafetyChecker {
  /** By kind of message, and then at the index `sender * nodeCount + receiver`. */
  private readonly series = { append: new Map<number, Series>(), snapshot: new Map<number, Series>() };

  onSend(node: number, to: number, message: MessageOf<'append' | 'snapshot'>): void {
    const isAppend = message.kind === 'append';
    if (isAppend && message.entries.length === 0) return;
    this.exercised['bounded-resends'].add();
    const { now, nodeCount } = this.safety.view;
    const { sends, within, unit } = LIMITS[message.kind];
    const window = within * this.safety.context.options[unit];
    const index = isAppend ? message.prevIndex + 1 : message.snapshot.index;
    // Only snapshots are counted per term, because a new leader does not know what was sent before.
    const term = isAppend ? 0 : message.term;
    const [all, pair] = [this.series[message.kind], node * nodeCount + to];
    const series = all.get(pair);
    if (
      series?.index !== index ||
      series.term !== term ||
      series.member !== message.to ||
      now > series.until
    ) {
      all.set(pair, { index, term, member: message.to, until: now + window, lastAt: now, count: 1 });
      return;
    }
    if (series.lastAt !== now) series.count += 1;
    series.lastAt = now;
    if (series.count <= sends) return;
    this.violate('bounded-resends', node, {
      message: `${this.name(node)} sends ${this.name(to)} the same entries or snapshot too often.`,
      expected: `at most ${sends} times within ${window} µs`,
      seen: `${series.count} times ${isAppend ? `the entries from ${index} on` : `the snapshot at ${index}`}`,
      others: [to],
    });
  }
}
