import type { AppendResponse, LogIndex } from '../../../../core/raft/index.ts';
import { hasMember, isVoterIn, lastIndexOf } from '../../tracking/log-reading.ts';
import type { Leadership } from '../record/leadership.ts';
import type { PeerStream } from '../record/peer-stream.ts';
import { receivedIn } from '../../tracking/steps/step.ts';
import type { MessageOf, Sent, Step } from '../../tracking/steps/step.ts';
import type { Verdicts } from '../verdicts.ts';

/** The repetitions for outdated responses that are tolerated for each peer and term. */
const MAX_HASTY_RESENDS = 2;
/** A snapshot is lost if its receiver responds to a message that was sent this many heartbeat intervals later. */
const LOST_AFTER_HEARTBEATS = 6;

/**
 * Checks writes-are-prompt and catch-up-is-prompt at a leader: it commits what a majority has stored, sends entries to
 * each idle peer and tells each waiting follower, all in the same step, and finds where a log matches in few round
 * trips. It may withhold entries from a non-voter while a configuration is uncommitted, and forget waiting followers
 * beyond `maxPending` or behind its log's base. Also checks no-needless-messages: it sends nothing that a peer has
 * acknowledged, and nothing again without a reason, apart from {@link MAX_HASTY_RESENDS}. No fault exempts a step.
 */
export class Replication {
  private readonly verdicts: Verdicts;
  private readonly leadership: Leadership;
  /** By peer: the appends without entries in the current step. */
  private emptyAppends: number[] = [];
  /** Whether the input of the current step is a response that shows nothing new about its sender's log. */
  private isOldNews = false;
  /** The number of commits for which followers wait, and whether it has exceeded what a leader must remember. */
  private awaitedCommits = 0;
  private mayHaveForgotten = false;

  constructor(verdicts: Verdicts, leadership: Leadership) {
    this.verdicts = verdicts;
    this.leadership = leadership;
  }

  /** Checks a step after which the member leads, and adds its messages to the record of the leadership. */
  check(step: Step): void {
    const { before, after } = step;
    const response = receivedIn(step, 'append-response');
    this.isOldNews = false;
    const hasResponse = response !== undefined && this.recordResponse(step, response);
    if (step.sent.length > 0) {
      if (this.emptyAppends.length > 0) this.emptyAppends = [];
      for (const sent of step.sent) this.checkMessage(step, sent);
    }
    if (before.durable !== after.durable || before.commit !== after.commit) {
      for (const { id, incarnation } of after.configuration.members)
        if (id !== step.node) this.checkPeer(step, id, this.leadership.streamTo(id, incarnation));
    } else if (hasResponse) {
      const stream = this.leadership.streams[step.from];
      if (stream !== undefined) this.checkPeer(step, step.from, stream);
    }
    if (hasResponse || step.sent.length > 0) this.checkNotices(step);
    if (!hasResponse && before.durable === after.durable) return;
    const next = Math.max(after.commit + 1, this.leadership.firstIndex);
    if (next <= lastIndexOf(after.durable.log) && this.leadership.majorityHas(after, 'acknowledged', next))
      this.verdicts.fail(
        'writes-are-prompt',
        step,
        `does not commit entry ${next}, which a majority has stored`,
      );
  }

  private recordResponse(step: Step, response: AppendResponse): boolean {
    const stream = this.leadership.streams[step.from];
    if (response.term !== step.before.durable.term || stream?.incarnation !== response.incarnation)
      return false;
    const hasNewRound = response.round > stream.round;
    this.isOldNews = !stream.onResponse(response, step.now) && !hasNewRound;
    const roundTrips = response.success ? null : stream.slowSearch;
    if (roundTrips !== null) {
      const what = `has not found where the log of ${this.verdicts.name(step.from)} matches in ${roundTrips} round trips`;
      this.verdicts.fail('catch-up-is-prompt', step, what);
    }
    return true;
  }

  private checkMessage(step: Step, sent: Sent): void {
    const { to, kind, message } = sent;
    if (kind === 'append') {
      const stream = this.leadership.streamTo(to, message.to);
      if (message.entries.length > 0) this.checkEntries(step, to, stream, message);
      else if (stream.acknowledged > 0 && message.prevIndex <= stream.acknowledged)
        this.checkEmptyAppend(step, to, stream);
      stream.onAppend(message);
      const response = to === step.from ? receivedIn(step, 'append-response') : undefined;
      if (response?.success === false) stream.isProbing = true;
      else if (response !== undefined && message.entries.length > 0) stream.isProbing = false;
    } else if (kind === 'snapshot') {
      const stream = this.leadership.streamTo(to, message.to);
      if (stream.acknowledged >= Math.max(step.after.durable.log.baseIndex, message.snapshot.index))
        this.waste(step, to, 'a snapshot without need');
      const response = to === step.from ? receivedIn(step, 'append-response') : undefined;
      if (
        response !== undefined &&
        stream.onSnapshotFor(message.snapshot.index, response) > MAX_HASTY_RESENDS
      )
        this.waste(step, to, 'a snapshot again, for a response to an earlier message');
      stream.onSnapshot(message.snapshot.index, step.now);
    } else {
      const index = awaitedIndexIn(sent);
      if (index === 0) return;
      this.leadership.streams[to]?.awaited.push(index);
      this.awaitedCommits += 1;
    }
  }

  private checkEntries(step: Step, to: number, stream: PeerStream, append: MessageOf<'append'>): void {
    const { prevIndex } = append;
    const { cause, before } = step;
    if (prevIndex < stream.acknowledged) {
      this.waste(step, to, `entry ${prevIndex + 1}, which it has acknowledged`);
    } else if (prevIndex < stream.sent && cause !== 'append-response') {
      const isEarly = 4 * (step.now - stream.resentAt) < before.fixed.options.heartbeatInterval;
      stream.resentAt = step.now;
      if (isEarly)
        this.waste(step, to, `entry ${prevIndex + 1} again, although nothing shows that it is needed`);
    } else if (prevIndex < stream.sent) {
      const response = receivedIn(step, 'append-response');
      if (response !== undefined && stream.onResend(prevIndex, response) > MAX_HASTY_RESENDS)
        this.waste(step, to, `entry ${prevIndex + 1} again, for a response to an earlier message`);
    }
  }

  private checkEmptyAppend(step: Step, to: number, stream: PeerStream): void {
    const count = (this.emptyAppends[to] ?? 0) + 1;
    this.emptyAppends[to] = count;
    const isAwaited =
      stream.awaited.length > 0 && stream.awaited.some((index) => index <= stream.acknowledged);
    if (this.isOldNews && count > Number(this.startsRound(step)) + Number(isAwaited))
      this.waste(step, to, 'an append without entries that no heartbeat, read or waiting follower needs');
  }

  /** Returns whether a step has a reason for a round of heartbeats: its timer, or reads that need confirming. */
  private startsRound({ cause, input, before, after }: Step): boolean {
    if (cause === 'heartbeat timer' || cause === 'read') return true;
    if (input?.kind === 'forward') return input.request.kind === 'read';
    const { firstIndex } = this.leadership;
    const hasReads = before.role.kind === 'leader' && before.role.reads.length > 0;
    return hasReads && before.commit < firstIndex && after.commit >= firstIndex;
  }

  /** Checks that a step leaves no peer idle that lacks entries, and has acknowledged or lost all that it was sent. */
  private checkPeer(step: Step, peer: number, stream: PeerStream): void {
    const { acknowledged, sent, incarnation, contactAt, snapshotAt } = stream;
    const { configuration, durable, fixed } = step.after;
    const isLost = contactAt - snapshotAt > LOST_AFTER_HEARTBEATS * fixed.options.heartbeatInterval;
    const isIdle = isLost || (acknowledged > 0 && acknowledged >= sent);
    if (!isIdle || acknowledged >= lastIndexOf(durable.log)) return;
    if (!hasMember(configuration, peer, incarnation) || mayWithhold(step, peer, incarnation)) return;
    const isNew = !isLost && acknowledged >= lastIndexOf(step.before.durable.log);
    const what = `holds entry ${acknowledged + 1} back from ${this.verdicts.name(peer)}`;
    this.verdicts.fail(isNew ? 'writes-are-prompt' : 'catch-up-is-prompt', step, what, peer);
  }

  /** Checks that each follower that waits for an entry, and has stored it, learns of its commit. */
  private checkNotices(step: Step): void {
    if (this.awaitedCommits === 0) return;
    const { configuration, durable, fixed } = step.after;
    // A leader keeps a limited number of waiting requests, and can name only an entry that is still in its log.
    this.mayHaveForgotten ||= this.awaitedCommits > fixed.options.maxPending;
    this.awaitedCommits = 0;
    this.leadership.streams.forEach((stream, peer) => {
      if (stream === undefined || stream.awaited.length === 0) return;
      const { acknowledged, announced, awaited, incarnation } = stream;
      stream.awaited = awaited.filter((index) => index > acknowledged);
      this.awaitedCommits += stream.awaited.length;
      const untold = awaited.find((index) => index <= acknowledged && index > announced);
      if (untold === undefined || this.mayHaveForgotten || acknowledged < durable.log.baseIndex) return;
      if (!hasMember(configuration, peer, incarnation)) return;
      const what = `does not tell ${this.verdicts.name(peer)}, which waits for entry ${untold}, that it is committed`;
      this.verdicts.fail('writes-are-prompt', step, what, peer);
    });
    if (this.awaitedCommits === 0) this.mayHaveForgotten = false;
  }

  private waste(step: Step, to: number, what: string): void {
    this.verdicts.fail('no-needless-messages', step, `sends ${this.verdicts.name(to)} ${what}`, to);
  }
}

/** Returns whether an uncommitted configuration may take this peer's vote, so that it must not get that entry yet. */
function mayWithhold({ before, after }: Step, peer: number, incarnation: number): boolean {
  return [before, after].some(
    ({ configuration, commit }) =>
      configuration.index > commit && !isVoterIn(configuration, peer, incarnation),
  );
}

/** Returns the index of the entry whose commit the receiver of a response waits for, or 0. */
function awaitedIndexIn({ kind, message }: Sent): LogIndex {
  if (kind === 'operate-done' || kind === 'join-done') return message.index;
  return kind === 'forward-response' ? writtenIndexIn(message.response) : 0;
}

/** Returns the index of the entry that a response to a client acknowledges, or 0. */
export function writtenIndexIn(response: MessageOf<'forward-response'>['response']): LogIndex {
  if (response.kind === 'session') return response.session;
  return response.kind === 'result' ? response.index : 0;
}
