// Properties: writes-are-prompt, catch-up-is-prompt and no-needless-messages, at a leader.
import type { AppendResponse, LogIndex } from '../../../../../core/raft/index.ts';
import type { ClusterLog } from '../../../cluster.ts';
import { hasMember, isVoterIn, lastIndexOf, termOf } from '../../../tracking/log-reading.ts';
import type { Leadership } from '../record/leadership.ts';
import type { PeerStream } from '../record/peer-stream.ts';
import { receivedIn, sentIn } from '../record/step.ts';
import type { MessageOf, Sent, Step } from '../record/step.ts';
import type { Verdicts } from '../verdicts.ts';

/** Checks that a leader sends, and commits, everything that its peers' responses allow, and nothing twice. */
export class Replication {
  private readonly verdicts: Verdicts;
  private readonly leadership: Leadership;
  /** By peer: the appends without entries in the current step. */
  private emptyAppends: number[] = [];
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
    const hasResponse = response !== undefined && this.recordResponse(step, response);
    if (step.sent.length > 0) {
      if (this.emptyAppends.length > 0) this.emptyAppends = [];
      for (const sent of step.sent) this.checkMessage(step, sent);
    }
    if (step.cause === 'heartbeat timer') this.checkRemovedPeers(step);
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

  private recordResponse({ from, now, before }: Step, response: AppendResponse): boolean {
    const stream = this.leadership.streams[from];
    if (response.term !== before.durable.term || stream?.incarnation !== response.incarnation) return false;
    stream.onResponse(response, now, before.fixed.options, before.durable.log.baseIndex);
    return true;
  }

  private checkMessage(step: Step, sent: Sent): void {
    const { to, kind, message } = sent;
    if (kind === 'append') {
      const stream = this.leadership.streamTo(to, message.to);
      if (stream.phase === 'due') this.checkProbe(step, to, stream, message);
      else if (message.entries.length > 0) this.checkEntries(step, sent, stream, message);
      else this.checkEmptyAppend(step, to, stream, message);
      if (message.commit < step.before.commit)
        this.verdicts.fail('writes-are-prompt', step, 'sends an outdated commit index', to);
      stream.onAppend(message);
    } else if (kind === 'snapshot') {
      const stream = this.leadership.streamTo(to, message.to);
      if (!needsSnapshot(step, stream)) this.waste(step, to, 'a snapshot without need');
      stream.onSnapshot(message.snapshot.index, step.now);
    } else {
      const index = awaitedIndexIn(sent);
      if (index === 0) return;
      this.leadership.streams[to]?.awaited.push(index);
      this.awaitedCommits += 1;
    }
  }

  private checkProbe(step: Step, to: number, stream: PeerStream, probe: MessageOf<'append'>): void {
    const { verdicts } = this;
    verdicts.checks['catch-up-is-prompt'].add();
    const best = bestProbeOf(step, stream);
    if (probe.prevIndex < best)
      this.waste(step, to, `the entries after ${probe.prevIndex} instead of ${best}`);
    else if (probe.prevIndex > best && step.input?.kind === 'append-response' && step.from === to)
      verdicts.fail(
        'catch-up-is-prompt',
        step,
        `goes back only to entry ${probe.prevIndex} instead of ${best}`,
      );
    this.checkFullness(step, to, probe);
  }

  private checkEntries(step: Step, sent: Sent, stream: PeerStream, append: MessageOf<'append'>): void {
    const { to, afterSaves } = sent;
    if (stream.phase !== 'streaming' || append.prevIndex < stream.position)
      this.waste(step, to, `entry ${append.prevIndex + 1} again, although nothing shows that it is needed`);
    else if (append.prevIndex > stream.position)
      this.verdicts.fail('catch-up-is-prompt', step, `skips entry ${stream.position + 1} in its appends`, to);
    this.checkFullness(step, to, append);
    const isWrite = step.cause === 'command' || step.cause === 'forward';
    if (isWrite && afterSaves > 0 && append.prevIndex === lastIndexOf(step.before.durable.log))
      this.verdicts.fail('writes-are-prompt', step, 'sends a new entry only after it has saved it', to);
  }

  private checkFullness(
    step: Step,
    to: number,
    { prevIndex, entries, to: incarnation }: MessageOf<'append'>,
  ): void {
    const { durable, fixed } = step.before;
    const possible = Math.min(fixed.options.maxAppendEntries, lastIndexOf(durable.log) - prevIndex);
    if (entries.length >= possible || mayWithhold(step, to, incarnation)) return;
    const what = `sends ${entries.length} entries in an append that has room for ${possible}`;
    this.verdicts.fail('catch-up-is-prompt', step, what, to);
  }

  private checkEmptyAppend(step: Step, to: number, stream: PeerStream, append: MessageOf<'append'>): void {
    const count = (this.emptyAppends[to] ?? 0) + 1;
    this.emptyAppends[to] = count;
    const isAwaited =
      stream.awaited.length > 0 && stream.awaited.some((index) => index <= stream.acknowledged);
    if (count > Number(this.startsRound(step)) + Number(isAwaited))
      this.waste(step, to, 'an append without entries that no heartbeat, read or waiting follower needs');
    if (append.prevIndex < stream.acknowledged && stream.acknowledged >= step.after.durable.log.baseIndex)
      this.verdicts.fail(
        'writes-are-prompt',
        step,
        'sends a heartbeat that cannot commit all stored entries',
        to,
      );
  }

  /** Returns whether a step has a reason for a round of heartbeats: its timer, or reads that need confirming. */
  private startsRound({ cause, input, before, after }: Step): boolean {
    if (cause === 'heartbeat timer' || cause === 'read') return true;
    if (input?.kind === 'forward') return input.request.kind === 'read';
    const { firstIndex } = this.leadership;
    const hasReads = before.role.kind === 'leader' && before.role.reads.length > 0;
    return hasReads && before.commit < firstIndex && after.commit >= firstIndex;
  }

  /** Checks that a step leaves nothing unsent that the peer could use. */
  private checkPeer(step: Step, peer: number, stream: PeerStream): void {
    const { verdicts } = this;
    const { configuration, durable, fixed } = step.after;
    if (!hasMember(configuration, peer, stream.incarnation)) return;
    const isBehind = stream.position < lastIndexOf(durable.log) && stream.hasRoom(fixed.options);
    if (stream.phase === 'due' || stream.needsSnapshot) {
      verdicts.fail(
        'catch-up-is-prompt',
        step,
        `sends ${verdicts.name(peer)} nothing to catch up with`,
        peer,
      );
    } else if (isBehind && !mayWithhold(step, peer, stream.incarnation)) {
      const isNew = stream.position >= lastIndexOf(step.before.durable.log);
      const what = `holds entry ${stream.position + 1} back from ${verdicts.name(peer)}`;
      verdicts.fail(isNew ? 'writes-are-prompt' : 'catch-up-is-prompt', step, what, peer);
    }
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

  /** Checks that a leader gives up a removed peer after two election timeouts. */
  private checkRemovedPeers(step: Step): void {
    const { configuration, commit, fixed } = step.after;
    const { streams } = this.leadership;
    for (let peer = 0; peer < streams.length; peer += 1) {
      const stream = streams[peer];
      if (stream === undefined || hasMember(configuration, peer, stream.incarnation)) continue;
      if (configuration.index <= commit) stream.removedAt = Math.min(stream.removedAt, step.now);
      const isOverdue = step.now - stream.removedAt >= 2 * fixed.options.electionTimeout;
      if (isOverdue && sentIn(step, 'append', peer) !== undefined)
        this.waste(step, peer, 'heartbeats long after its removal');
    }
  }

  private waste(step: Step, to: number, what: string): void {
    this.verdicts.fail('no-needless-messages', step, `sends ${this.verdicts.name(to)} ${what}`, to);
  }
}

/** Returns the index after which a probe should start: the highest at which the logs may still match. */
function bestProbeOf({ input, before }: Step, stream: PeerStream): LogIndex {
  const { log } = before.durable;
  if (input?.kind !== 'append-response' || input.incarnation !== stream.incarnation) return lastIndexOf(log);
  return Math.max(stream.acknowledged, Math.min(input.index - 1, lastSharedIndex(log, input)));
}

function lastSharedIndex(log: ClusterLog, { conflictTerm, conflictIndex }: AppendResponse): LogIndex {
  if (conflictTerm > 0)
    for (let index = lastIndexOf(log); index >= log.baseIndex; index -= 1)
      if (termOf(log, index) === conflictTerm) return index;
  return conflictIndex - 1;
}

/** Returns whether a peer needs entries that are compacted, and has no snapshot on its way. */
function needsSnapshot(step: Step, stream: PeerStream): boolean {
  const { durable, fixed } = step.after;
  if (stream.phase === 'installing')
    return stream.needsSnapshot || step.now - stream.waitingSince >= fixed.options.heartbeatTimeout;
  return (stream.phase === 'due' ? bestProbeOf(step, stream) : stream.position) < durable.log.baseIndex;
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
