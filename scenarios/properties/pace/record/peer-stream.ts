import type { AppendResponse, LogIndex } from '../../../../core/raft/index.ts';
import type { Micros } from '../../../../sim/index.ts';
import type { MessageOf } from '../../tracking/steps/step.ts';

/**
 * What the messages between a leader and one peer show, in one term. It does not read the leader's own record of the
 * peer, because a leader that misjudges its peer is slow or wasteful without contradicting itself. Times are by the
 * leader's clock.
 */
export class PeerStream {
  readonly incarnation: number;
  /** The highest index that the peer has acknowledged. */
  acknowledged: LogIndex = 0;
  /** The index after which the next entries follow, unless something has to be sent again. */
  sent: LogIndex = 0;
  /** The index of the last rejected append, or of the last snapshot. */
  probed: LogIndex = 0;
  /** The highest commit index that the peer can learn from the messages so far. */
  announced: LogIndex = 0;
  /** The send time and the round of the latest message to which the peer has responded. */
  contactAt: Micros = -Infinity;
  round = -1;
  /** The time at which entries were last sent again without a response that called for it. */
  resentAt: Micros = -Infinity;
  /** How often entries or a snapshot were sent again for a response that is older than they are. */
  private hastyResends = 0;
  /**
   * Whether the leader searches for a matching entry, or has fallen back on a snapshot. Even an older response can then
   * tell it where to continue.
   */
  isProbing = true;
  /** The send time of a snapshot whose acknowledgement the leader awaits, or Infinity. */
  snapshotAt: Micros = Infinity;
  private lastSnapshot: { readonly index: LogIndex; readonly at: Micros } | undefined;
  /** The appends with entries that the peer has not acknowledged, in the order of the log. */
  private readonly unacknowledged: { readonly last: LogIndex; readonly at: Micros }[] = [];
  /** The committed entries for which the peer waits, because it has forwarded their requests. */
  awaited: LogIndex[] = [];
  /** One rejection for each round trip in which the leader has gone further back, since the peer last advanced. */
  private rejections: (AppendResponse & { readonly at: Micros })[] = [];

  constructor(incarnation: number) {
    this.incarnation = incarnation;
  }

  /** Returns the round trips of the search for a matching entry, if they are more than its distance and terms justify. */
  get slowSearch(): number | null {
    const { rejections } = this;
    if (rejections.length < 4) return null;
    const distance = (rejections[0]?.index ?? 0) - (rejections.at(-1)?.index ?? 0);
    const terms = new Set(rejections.map(({ conflictTerm }) => conflictTerm)).size;
    const bits = 32 - Math.clz32(distance);
    return rejections.length > terms + bits + 1 ? rejections.length : null;
  }

  /** Records a response, and returns whether it shows anything new about the peer's log. */
  onResponse(response: AppendResponse, now: Micros): boolean {
    const { index, sentAt, round, success } = response;
    if (sentAt > this.contactAt && round > 0) this.contactAt = sentAt;
    if (round > this.round) this.round = round;
    if (!success || index >= this.sent) this.snapshotAt = Infinity;
    // The oldest append in flight may have overtaken the one that is now acknowledged.
    if (index === this.acknowledged) return !success && sentAt >= (this.unacknowledged[0]?.at ?? Infinity);
    if (index < this.acknowledged) return false;
    if (success) {
      this.acknowledged = index;
      while ((this.unacknowledged[0]?.last ?? Infinity) <= index) this.unacknowledged.shift();
      if (this.rejections.length > 0) this.rejections = [];
      return true;
    }
    const last = this.rejections.at(-1);
    if (last === undefined || (index < last.index && sentAt >= last.at)) {
      this.rejections.push({ ...response, at: now });
      this.probed = index;
    }
    return true;
  }

  /** Records that a response has caused entries to be sent again, and returns the number of hasty repetitions. */
  onResend(prevIndex: LogIndex, { sentAt }: AppendResponse): number {
    const isOlder = prevIndex === this.acknowledged && sentAt < (this.unacknowledged[0]?.at ?? -Infinity);
    if (isOlder && !this.isProbing) this.hastyResends += 1;
    return this.hastyResends;
  }

  /** Records that a response has caused the snapshot at `index` to be sent, and returns the number of hasty repetitions. */
  onSnapshotFor(index: LogIndex, { sentAt }: AppendResponse): number {
    if (this.lastSnapshot?.index === index && sentAt < this.lastSnapshot.at) this.hastyResends += 1;
    return this.hastyResends;
  }

  /** Records an append, with or without entries. */
  onAppend({ prevIndex, entries, commit, sentAt }: MessageOf<'append'>): void {
    const last = prevIndex + entries.length;
    this.announced = Math.max(this.announced, Math.min(commit, last));
    this.sent = entries.length > 0 ? last : Math.max(this.sent, last);
    if (entries.length === 0) return;
    this.snapshotAt = Infinity;
    while ((this.unacknowledged.at(-1)?.last ?? 0) > prevIndex) this.unacknowledged.pop();
    this.unacknowledged.push({ last, at: sentAt });
  }

  /** Records a snapshot that ends at `index`. */
  onSnapshot(index: LogIndex, now: Micros): void {
    this.snapshotAt = now;
    this.lastSnapshot = { index, at: now };
    this.isProbing = true;
    this.announced = Math.max(this.announced, index);
    this.sent = index;
    this.probed = index;
  }
}
