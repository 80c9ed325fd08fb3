import type { Transfer } from '../../../../core/raft/index.ts';
import type { Micros } from '../../../../sim/index.ts';
import { endOf, isUpToDate, isVoterIn, lastIndexOf, majorityOf } from '../../tracking/log-reading.ts';
import type { Leadership } from '../record/leadership.ts';
import { isAddressee, isCampaigning, isFromLeader, sentIn } from '../../tracking/steps/step.ts';
import type { MessageOf, Step } from '../../tracking/steps/step.ts';
import type { Verdicts } from '../verdicts.ts';
import { transferOf } from '../../transfers/transfer-deadline.ts';

/**
 * Checks elections-are-prompt and transfers-are-prompt. A voter grants each vote that Raft allows, and a candidate with
 * a majority advances, in the same step. No member gives up its leader, or its leadership, before its timeout, except
 * for a higher term, a follower's removal or a handover. A leader hands over only for an operator or a preference, as
 * soon as its target has the whole log, and the target campaigns at once.
 *
 * No fault exempts a step. A node may ignore a request while it is blank or removed, or a lease may rely on it ({@link
 * mayIgnore}), and may deny a pre-vote while it campaigns itself.
 */
export class Elections {
  private readonly verdicts: Verdicts;
  /** The local time of the member's start, or of the last message of a current leader. */
  private heardAt: Micros;
  /** The other voters that have granted the current request for votes or pre-votes. */
  private granted: number[] = [];

  constructor(verdicts: Verdicts, startedAt: Micros) {
    this.verdicts = verdicts;
    this.heardAt = startedAt;
  }

  /** Checks a step. `leadership` is null unless the member has led before it. */
  check(step: Step, leadership: Leadership | null): void {
    const { cause, input, before, after } = step;
    if (isFromLeader(step)) this.heardAt = step.now;
    else if (cause === 'vote') this.checkVoter(step, input as MessageOf<'vote'>);
    else if (cause === 'vote-response') this.checkCandidate(step, input as MessageOf<'vote-response'>);
    else if (cause === 'timeout-now') this.checkTarget(step, input as MessageOf<'timeout-now'>);
    if (before.role.kind === 'follower' && before !== after) this.checkFollower(step);
    if (before.role !== after.role) this.checkRole(step, leadership);
  }

  private checkFollower(step: Step): void {
    const { before, after, now } = step;
    if (before.durable.term !== after.durable.term || after.durable.removed) return;
    const hasGivenUp = (before.leader >= 0 && after.leader < 0) || after.role.kind !== 'follower';
    if (hasGivenUp && now < this.heardAt + before.fixed.options.heartbeatTimeout)
      this.fail(step, 'gives up its leader before a heartbeat timeout has passed');
  }

  private checkVoter(step: Step, request: MessageOf<'vote'>): void {
    if (!isAddressee(step, request) || this.mayIgnore(step, request)) return;
    const property = request.transfer ? 'transfers-are-prompt' : 'elections-are-prompt';
    this.verdicts.checks[property].add();
    const response = sentIn(step, 'vote-response', step.from);
    if (response?.granted === true || (response?.removedAt ?? 0) > 0 || !isEligible(step, request)) return;
    // A member that campaigns itself may break the tie in its own favour.
    if (request.preVote && isCampaigning(step.before)) return;
    const what =
      response === undefined ? 'does not respond to a candidate' : 'denies a vote that it is free to give';
    this.verdicts.fail(property, step, what);
  }

  /** Returns whether a leader's lease may rely on this voter. */
  private mayIgnore({ before, from, now }: Step, request: MessageOf<'vote'>): boolean {
    const { role, leader, durable, fixed } = before;
    const isNextTerm = request.term === durable.term + 1 || (request.term === durable.term && leader < 0);
    if (request.transfer && !request.preVote && isNextTerm) return false;
    if (role.kind === 'leader' || now < this.heardAt + fixed.options.heartbeatTimeout) return true;
    return fixed.options.voteGuard === 'known-leader' && leader >= 0 && leader !== from;
  }

  private checkCandidate(step: Step, response: MessageOf<'vote-response'>): void {
    const { before, after, from } = step;
    if (!isCampaigning(before) || !response.granted || !isAddressee(step, response)) return;
    const isPreVote = before.role.kind === 'pre-candidate';
    if (response.preVote !== isPreVote || response.term !== before.durable.term + Number(isPreVote)) return;
    if (!isVoterIn(before.configuration, from, response.incarnation) || this.granted.includes(from)) return;
    this.granted.push(from);
    if (this.granted.length + 1 < majorityOf(before.configuration.members)) return;
    this.verdicts.checks['elections-are-prompt'].add();
    if (after.role.kind !== (isPreVote ? 'candidate' : 'leader'))
      this.fail(step, 'does not go on with its election, although a majority has voted for it');
  }

  private checkTarget(step: Step, request: MessageOf<'timeout-now'>): void {
    const { node, before, after } = step;
    const { role, durable, configuration } = before;
    if (!isAddressee(step, request) || request.term < durable.term) return;
    if (role.kind === 'leader' || role.kind === 'candidate') return;
    if (!isVoterIn(configuration, node, durable.incarnation)) return;
    this.verdicts.checks['transfers-are-prompt'].add();
    if (after.durable.term <= request.term)
      this.verdicts.fail('transfers-are-prompt', step, 'does not start an election when it is told to');
    else if (sentIn(step, 'vote', -1)?.transfer === false)
      this.verdicts.fail(
        'transfers-are-prompt',
        step,
        'does not tell the voters that the leader has handed over',
      );
  }

  private checkRole(step: Step, leadership: Leadership | null): void {
    const { cause, before, after } = step;
    if (leadership !== null) {
      this.checkLeader(step, leadership);
    } else if (isCampaigning(after)) {
      const isNewPhase = before.role.kind !== after.role.kind || before.durable.term !== after.durable.term;
      if (isNewPhase || cause === 'election timer') this.granted = [];
    }
  }

  private checkLeader(step: Step, leadership: Leadership): void {
    const { before, after, now, cause } = step;
    const { options } = before.fixed;
    if (after.role.kind !== 'leader') {
      if (
        after.durable.term > before.durable.term ||
        (cause === 'transfer timer' && leadership.hasHandedOver)
      )
        return;
      const earliest = now - options.leaderLeaseTimeout;
      if (leadership.electedAt >= earliest || leadership.majorityHas(before, 'contactAt', earliest))
        this.fail(step, 'steps down, although a majority has responded within its lease timeout');
      return;
    }
    const { transfer } = after.role;
    if (transfer === null) return;
    if (transferOf(before) === null && isNeedless(step, transfer, leadership)) {
      const what = 'hands over, although neither an operator nor a preference requires it';
      this.verdicts.fail('transfers-are-prompt', step, what, transfer.target);
    }
    const stored = leadership.streams[transfer.target]?.acknowledged ?? 0;
    if (sentIn(step, 'timeout-now', -1) !== undefined) {
      leadership.hasHandedOver = true;
    } else if (!leadership.hasHandedOver && stored >= lastIndexOf(after.durable.log)) {
      const what = 'does not hand over, although its target has the whole log';
      this.verdicts.fail('transfers-are-prompt', step, what, transfer.target);
    }
  }

  private fail(step: Step, what: string): void {
    this.verdicts.fail('elections-are-prompt', step, what);
  }
}

/** Returns whether a controller begins a transfer that neither an operator nor a due preference requires. */
function isNeedless({ now, is, notes }: Step, { target }: Transfer, { electedAt }: Leadership): boolean {
  if (is === undefined || is.membership.operating.serving.operations.length > 0) return false;
  const hasReason = notes.some((note) => note.kind === 'preferred-handover' && note.to === target);
  return !hasReason || now - electedAt < is.fixed.settings.preference.preferredLeaderDelay;
}

/** Returns whether a voter's term, vote and log allow it to grant a request (Raft paper, 5.2 and 5.4.1). */
function isEligible({ before: { durable }, from }: Step, request: MessageOf<'vote'>): boolean {
  if (!isUpToDate(request, endOf(durable.log))) return false;
  if (request.term > durable.term) return true;
  return !request.preVote && request.term === durable.term && (durable.vote < 0 || durable.vote === from);
}
