import { measureTime } from '../../../../sim/index.ts';
import type { ClientRequest } from '../../../../core/controller/index.ts';
import type { LogIndex } from '../../../../core/raft/index.ts';
import type { EventTime, Micros } from '../../../../sim/index.ts';

import { FORWARDED_WITHIN } from '../../bounds.ts';
import type { Payload } from '../../cluster.ts';
import type { Leadership } from '../record/leadership.ts';
import { receivedIn, sentIn } from '../../tracking/steps/step.ts';
import type { Step } from '../../tracking/steps/step.ts';
import type { Verdicts } from '../verdicts.ts';
import { writtenIndexIn } from './replication.ts';

type Refusal = Extract<Payload, { readonly kind: 'refused' }>;

/** A client's request to which a member has not responded yet. */
interface OpenRequest {
  readonly property: 'writes-are-prompt' | 'reads-are-prompt';
  /** The id of the request, or -1 if the follower `from` has forwarded it with `tag`. */
  readonly id: number;
  readonly from: number;
  /** The tag under which the request travels between follower and leader. */
  tag: number;
  /**
   * What the request waits for, before its entry or read index is applied. If the member holds it for a later leader or
   * batch, that is `unknown`, and only the client's deadline bounds it.
   */
  awaits: 'leader' | 'first commit' | 'majority' | 'nothing' | 'unknown';
  /** The heartbeat round that confirms a read, or 0 if none is needed. */
  round: number;
  /** The index that must be applied before the response. */
  index: LogIndex;
  /** For a request that this member has forwarded: the local time of that, or of the leader's response. */
  forwardedAt: Micros;
  /** The leader to which this member has forwarded it, or -1. */
  forwardedTo: number;
  readonly arrival: EventTime;
  /** The true time of its arrival or, if it is later, of the leader's response. */
  since: Micros;
}

/**
 * Checks writes-are-prompt and reads-are-prompt: a member responds to a client in the step in which the entry is
 * applied or the read is confirmed, and refuses only for a reason in {@link mayRefuse}. A read needs no confirmation in
 * the first half of a lease. No fault exempts a step, but a request that the member holds for a later leader or batch
 * is exempt from the first rule. Also checks no-needless-messages: each copy of a forwarded request gets at most one
 * response.
 */
export class ClientRequests {
  private readonly verdicts: Verdicts;
  private open: OpenRequest[] = [];

  constructor(verdicts: Verdicts) {
    this.verdicts = verdicts;
  }

  /** The true time since which the oldest request that this member has forwarded has waited, or Infinity. */
  get forwardedSince(): Micros {
    let oldest = Infinity;
    for (const { forwardedAt, since } of this.open) if (forwardedAt >= 0) oldest = Math.min(oldest, since);
    return oldest;
  }

  /** Checks a step. `leadership` is null unless the member leads after it. */
  check(step: Step, leadership: Leadership | null): void {
    const request = clientRequestIn(step);
    if (request === null && this.open.length === 0) return;
    const arrived = request === null ? null : this.add(step, request);
    const relayed = receivedIn(step, 'forward-response');
    if (relayed !== undefined) this.onLeaderResponse(step, relayed.response);
    for (const { id, at, event, body } of step.responses) {
      const ended = this.onResponse(step, body, (each) => each.id === id);
      if (ended !== null && body.kind === 'result')
        measureTime(this.verdicts.report, 'writeMs', ended.arrival, { at, event });
    }
    for (const { to, kind, message } of step.sent) {
      if (kind !== 'forward-response') continue;
      const { response } = message;
      const matches = ({ from, tag }: OpenRequest): boolean => from === to && tag === response.tag;
      // The network can duplicate a request, and the copy can be refused or served while the original waits.
      const isForCopy = arrived !== null && matches(arrived) && this.open.includes(arrived);
      if (this.onResponse(step, response, isForCopy ? (each) => each === arrived : matches) === null)
        this.verdicts.fail('no-needless-messages', step, 'responds to a forwarded request again', to);
    }
    if (arrived !== null && this.open.includes(arrived)) this.start(step, arrived, leadership);
    for (const each of this.open) this.checkWaiting(step, each, leadership);
  }

  private add({ request: id, from, at, event }: Step, { kind, tag }: ClientRequest): OpenRequest {
    const property = kind === 'read' ? 'reads-are-prompt' : 'writes-are-prompt';
    const added: OpenRequest = {
      property,
      id,
      from,
      tag,
      awaits: 'nothing',
      round: 0,
      index: -1,
      forwardedAt: -1,
      forwardedTo: -1,
      arrival: { at, event },
      since: at,
    };
    this.open.push(added);
    return added;
  }

  /** Finds out what a request waits for that was not served in the step of its arrival. */
  private start(step: Step, request: OpenRequest, leadership: Leadership | null): void {
    const { role } = step.after;
    const forward = sentIn(step, 'forward', -1);
    if (forward !== undefined) {
      request.awaits = 'leader';
      request.tag = forward.request.tag;
      request.forwardedTo = step.before.leader;
      request.forwardedAt = step.now;
    } else if (role.kind !== 'leader' || leadership === null) {
      request.awaits = 'unknown';
    } else if (request.property === 'reads-are-prompt') {
      request.awaits = 'first commit';
    } else {
      const proposal = role.proposals.findLast(
        (each) => each.tag === request.tag && (request.id < 0 || each.request === request.id),
      );
      if (proposal === undefined) request.awaits = 'unknown';
      else request.index = proposal.index;
    }
  }

  private onLeaderResponse(step: Step, response: Parameters<typeof writtenIndexIn>[0]): void {
    const request = this.open.find(({ awaits, tag }) => awaits === 'leader' && tag === response.tag);
    if (request === undefined) return;
    request.awaits = 'nothing';
    request.index = writtenIndexIn(response);
    request.forwardedAt = step.now;
    request.since = step.at;
  }

  /** Ends the oldest request that matches, and returns it, or null if there is none. */
  private onResponse(
    step: Step,
    response: Payload,
    matches: (request: OpenRequest) => boolean,
  ): OpenRequest | null {
    const request = this.open.find(matches);
    if (request === undefined) return null;
    this.open = this.open.filter((each) => each !== request);
    this.verdicts.checks[request.property].add();
    if (response.kind === 'refused' && !mayRefuse(step, request, response, this.open.length))
      this.verdicts.fail(
        request.property,
        step,
        `refuses a request with ${response.reason} without need, or without naming its leader`,
      );
    return request;
  }

  private checkWaiting(step: Step, request: OpenRequest, leadership: Leadership | null): void {
    if (request.awaits === 'unknown') return;
    if (request.forwardedAt < 0) {
      if (leadership === null) {
        request.awaits = 'unknown';
        return;
      }
      if (request.property === 'reads-are-prompt') this.advanceRead(step, request, leadership);
    }
    if (request.awaits === 'nothing' && request.index <= step.after.replica.applied)
      this.verdicts.fail(request.property, step, 'keeps a request waiting that it could respond to');
  }

  private advanceRead(step: Step, read: OpenRequest, leadership: Leadership): void {
    const { before, after, now } = step;
    if (after.role.kind !== 'leader' || after.commit < leadership.firstIndex) return;
    // Another configuration has another majority, which counts from the next round on.
    const isReconfigured = before.configuration !== after.configuration;
    if (read.awaits === 'first commit') {
      read.index = after.commit;
      const hasLease = after.fixed.options.reads === 'lease' && leadership.hasLease(after, now, 1 / 2);
      const hasRound = before.role.kind === 'leader' && after.role.round > before.role.round;
      const isConfirmed = after.role.reads.at(-1)?.round === 0;
      const needsRound = !isConfirmed && !hasLease;
      read.awaits = needsRound ? 'majority' : 'nothing';
      read.round = needsRound || isReconfigured ? after.role.round + Number(!hasRound) : 0;
    }
    if (isReconfigured && read.round > 0) {
      read.awaits = 'majority';
      read.round = after.role.round + 1;
    } else if (read.awaits === 'majority' && leadership.majorityHas(after, 'round', read.round)) {
      read.awaits = 'nothing';
    }
  }
}

function clientRequestIn(step: Step): ClientRequest | null {
  const { cause, input } = step;
  if (cause === 'command' || cause === 'read' || cause === 'open-session') return input as ClientRequest;
  return receivedIn(step, 'forward')?.request ?? null;
}

/** Returns whether a member has a reason to refuse a request, beside which `others` are open, and names its leader. */
function mayRefuse(step: Step, request: OpenRequest, refusal: Refusal, others: number): boolean {
  const { reason } = refusal;
  const { before, after, was, now, input } = step;
  if (request.forwardedAt >= 0) {
    const isPassedOn = input?.kind === 'forward-response' && input.response.kind === 'refused';
    // A read has no effect, so its client may be sent elsewhere as soon as the leader is gone.
    const isOrphanedRead = request.property === 'reads-are-prompt' && after.leader !== request.forwardedTo;
    return isPassedOn || isOrphanedRead || now - request.forwardedAt >= FORWARDED_WITHIN;
  }
  if (reason === 'SESSION_EXPIRED' || reason === 'STALE_SEQUENCE') return true;
  const { role, leader, durable, fixed } = before;
  const { maxPending } = fixed.options;
  if (input?.kind === 'forward' && input.cluster !== was?.cluster) return true;
  if (role.kind !== 'leader') {
    if (!durable.removed && leader >= 0 && refusal.leader !== leader) return false;
    const canForward = was?.fixed.settings.forwarding === true && leader >= 0 && !durable.removed;
    return !canForward || request.id < 0 || others >= maxPending;
  }
  if (after.role.kind !== 'leader') return true;
  // A change of the membership takes the place of a write.
  const changes = role.proposals.filter(({ kind }) => kind === 'change').length;
  if (request.property === 'reads-are-prompt') return others >= maxPending;
  return role.transfer !== null || others + changes >= maxPending;
}
