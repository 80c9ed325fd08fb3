import type { AppendResponse, LogIndex, RaftOptions } from '../../../../../core/raft/index.ts';
import type { Micros } from '../../../../../sim/index.ts';
import type { MessageOf } from './step.ts';

/** The number of appends that a leader keeps in flight even to a peer that has rejected some. */
const SMALLEST_WINDOW = 16;

/**
 * What the messages between a leader and one peer show, in one term. It does not read the leader's own record of the
 * peer, because a leader that misjudges its peer is slow or wasteful without contradicting itself. Times are by the
 * leader's clock.
 */
export class PeerStream {
  readonly incarnation: number;
  /**
   * - `due`: the leader must test where the logs match, because the peer is new or has rejected an append.
   * - `probing`, `installing`: it waits for the response to that test, or to a snapshot.
   * - `streaming`: the logs match, so entries need not wait for responses.
   */
  phase: 'due' | 'probing' | 'installing' | 'streaming' = 'due';
  /** The highest index that the peer has acknowledged. */
  acknowledged: LogIndex = 0;
  /** The index after which the next entries follow, or that of the probe or snapshot in flight. */
  position: LogIndex = 0;
  /** The highest commit index that the peer can learn from the messages so far. */
  announced: LogIndex = 0;
  /** The send time and the round of the latest message to which the peer has responded. */
  contactAt: Micros = -Infinity;
  round = -1;
  /** Whether a response has shown that the snapshot in flight was lost, or is too old. */
  needsSnapshot = false;
  /** The time since which the peer has acknowledged nothing of what is in flight. */
  waitingSince: Micros = 0;
  /** The time since which the peer's removal is known to be committed. */
  removedAt: Micros = Infinity;
  /** The committed entries for which the peer waits, because it has forwarded their requests. */
  awaited: LogIndex[] = [];
  /** The last index of each append in flight. */
  private batches: LogIndex[] = [];
  /** The time at which streaming last began. Rejections of earlier appends are outdated. */
  private streamingSince: Micros = 0;
  private hasRejected = false;

  constructor(incarnation: number) {
    this.incarnation = incarnation;
  }

  /** Returns whether the settings allow another append with entries now. */
  hasRoom({ maxInflight }: RaftOptions): boolean {
    const window = this.hasRejected ? Math.min(maxInflight, SMALLEST_WINDOW) : maxInflight;
    return this.phase === 'streaming' && this.batches.length < window;
  }

  /** Records a response. `compacted` is the last index that the leader's log no longer holds. */
  onResponse(response: AppendResponse, now: Micros, options: RaftOptions, compacted: LogIndex): void {
    if (response.sentAt > this.contactAt && response.round > 0) this.contactAt = response.sentAt;
    if (response.round > this.round) this.round = response.round;
    if (!response.success) {
      this.onRejection(response);
      return;
    }
    const hasAdvanced = response.index > this.acknowledged;
    if (hasAdvanced) this.acknowledged = response.index;
    const showsLoss = response.sentAt >= this.waitingSince + 2 * options.heartbeatInterval;
    if (this.phase === 'streaming') {
      if (hasAdvanced) this.onProgress(now);
      else if (showsLoss && this.batches.length > 0) this.startStreaming(now);
    } else if (this.acknowledged >= (this.phase === 'installing' ? compacted : this.position)) {
      this.startStreaming(now);
    } else if (this.phase === 'installing') {
      this.needsSnapshot = showsLoss || this.acknowledged >= this.position;
    }
  }

  /** Records an append, with or without entries. */
  onAppend({ prevIndex, entries, commit, sentAt }: MessageOf<'append'>): void {
    const last = prevIndex + entries.length;
    this.announced = Math.max(this.announced, Math.min(commit, last));
    if (this.phase === 'due') {
      this.phase = 'probing';
      this.position = prevIndex;
    } else if (this.phase === 'streaming' && entries.length > 0) {
      if (this.batches.length === 0) this.waitingSince = sentAt;
      this.batches.push(last);
      this.position = last;
    }
  }

  /** Records a snapshot that ends at `index`. */
  onSnapshot(index: LogIndex, now: Micros): void {
    this.phase = 'installing';
    this.position = index;
    this.announced = Math.max(this.announced, index);
    this.waitingSince = now;
    this.needsSnapshot = false;
  }

  private onRejection({ index, sentAt }: AppendResponse): void {
    if (index <= this.acknowledged) return;
    const isCurrent =
      this.phase === 'streaming'
        ? sentAt >= this.streamingSince
        : this.phase === 'probing' && index === this.position;
    if (!isCurrent) return;
    this.hasRejected ||= this.phase === 'streaming';
    this.phase = 'due';
  }

  private onProgress(now: Micros): void {
    while ((this.batches[0] ?? Infinity) <= this.acknowledged) this.batches.shift();
    this.position = Math.max(this.position, this.acknowledged);
    this.waitingSince = now;
  }

  private startStreaming(now: Micros): void {
    this.phase = 'streaming';
    this.position = this.acknowledged;
    this.batches = [];
    this.streamingSince = now;
  }
}
