import { isInternal } from '../../../core/controller/index.ts';
import type { ControllerState } from '../../../core/controller/index.ts';
import { asController, asMember } from '../../nodes/raft-cluster/types.ts';
import type { MemberState, Reporter, View, ClusterContext } from '../cluster.ts';

/** A leadership transfer whose deadline has not been checked yet. */
interface PendingTransfer {
  readonly node: number;
  /** The node's number of starts when the transfer began, which reveals a later restart. */
  readonly start: number;
  readonly term: number;
  /**
   * The sequence number among the node's transfers. A transfer that a leader starts by itself has no request
   * id to identify it.
   */
  readonly serial: number;
  /** The id of the request for the transfer, or -1. */
  readonly request: number;
  /** The true time at which the transfer began. */
  beganAt: number;
  /** The local time by which the transfer must have ended. */
  deadline: number;
  /** The true time at which the deadline is checked. */
  due: number;
}

/**
 * Checks transfer-ends: within an election timeout by its own clock, a member that has started a leadership
 * transfer has completed or abandoned it, and has responded to the requester. The deadline matters because
 * writes are rejected during a transfer. A member is exempt while it is paused or waits for its disk, and
 * after it has stopped.
 *
 * After TimeoutNow there may be another leader, so a leader that has sent it must never abandon the transfer
 * and keep leading.
 */
export class TransferDeadline {
  private readonly view: View;
  private readonly report: Reporter;
  private readonly timeout: number;
  /** The true time, in microseconds, from a deadline to its check, and between checks of an exempt node. */
  private readonly slack: number;
  /**
   * A transfer stays here until it is due, even if it has ended. `wake` removes it before `check`, so it is
   * checked again only if `scheduleCheck` puts it back.
   */
  private open: PendingTransfer[] = [];
  /** By node: the number of transfers that it has started. */
  private readonly transferCounts: number[] = [];
  /** By node: the start and the deadline of the last transfer that it has logged. */
  private readonly latest: (Pick<PendingTransfer, 'beganAt' | 'deadline'> | undefined)[] = [];
  /** The ids of the transfer requests that have no response yet. */
  private readonly pendingRequests = new Set<number>();

  constructor(context: ClusterContext, view: View, report: Reporter) {
    this.view = view;
    this.report = report;
    this.timeout = context.options.electionTimeout;
    // The timer may have to wait for saves.
    this.slack = 10_000 + 4 * context.profile.disk.latency[1];
  }

  /** Handles a change of a leader's transfer state, and starts the deadline of a new transfer. */
  onTransferChange(node: number, was: MemberState, now: MemberState): void {
    const transfer = transferOf(now);
    const before = transferOf(was);
    const isSameTransfer = before !== null && transfer !== null && isSame(before, transfer);
    if (!isSameTransfer) this.checkAbandonment(node, was, now);
    if (transfer === null || isSameTransfer) return;
    const { view } = this;
    const deadline = view.localClock(node) + this.timeout;
    const due = this.dueAt(node, deadline);
    const serial = (this.transferCounts[node] ?? 0) + 1;
    this.transferCounts[node] = serial;
    const { request } = transfer;
    if (request >= 0 && !isInternal(request)) this.pendingRequests.add(request);
    const term = now.durable.term;
    this.open.push({
      node,
      start: view.starts(node),
      term,
      serial,
      request,
      beganAt: view.now,
      deadline,
      due,
    });
    this.report.wakeAt(due);
  }

  /** Records that a leader has logged the start of a transfer. */
  onTransferLogged(node: number): void {
    this.latest[node] = { beganAt: this.view.now, deadline: this.view.localClock(node) + this.timeout };
  }

  /**
   * Returns the true time at which to check a local deadline, assuming that the node's clock keeps its
   * current rate.
   */
  private dueAt(node: number, deadline: number): number {
    return this.view.trueTimeOf(node, deadline) + this.slack;
  }

  /** Records the response to a request. */
  onResponse(request: number): void {
    if (this.pendingRequests.size > 0) this.pendingRequests.delete(request);
  }

  /** Reports a violation if a leader has dropped a transfer after sending TimeoutNow, and still leads. */
  private checkAbandonment(node: number, was: MemberState, now: MemberState): void {
    const before = transferOf(was);
    if (before?.announced !== true) return;
    this.report.exercise('transfer-ends');
    if (now.role.kind !== 'leader') return;
    this.report.violate('transfer-ends', {
      node,
      others: [before.target],
      message: `${this.view.name(node)} still leads in term ${now.durable.term}, although it has sent TimeoutNow to ${this.view.name(before.target)}.`,
      expected: 'it steps down, because there may be another leader',
      seen: `still leader, with ${transferOf(now) === null ? 'no' : 'another'} transfer`,
    });
  }

  wake(): void {
    if (this.open.length === 0) return;
    const { now } = this.view;
    const left = this.open;
    this.open = [];
    for (const each of left) {
      if (each.due > now) {
        this.open.push(each);
        continue;
      }
      // The node's clock may have slowed down since the check was scheduled.
      const due = this.dueAt(each.node, each.deadline);
      if (due > now) this.scheduleCheck(each, due);
      else this.check(each);
    }
  }

  private scheduleCheck(each: PendingTransfer, due: number): void {
    each.due = due;
    this.open.push(each);
    this.report.wakeAt(due);
  }

  /**
   * Checks a transfer whose deadline has passed: it must have ended, and its requester must have a response.
   */
  private check(each: PendingTransfer): void {
    const { view } = this;
    const { node } = each;
    const state = asMember(view.state(node));
    this.report.exercise('transfer-ends');
    const isRequested = this.pendingRequests.has(each.request);
    const isResponseOwed = isRequested || awaitsEndedTransfer(asController(view.state(node)));
    if (state === undefined || view.starts(node) !== each.start) {
      this.pendingRequests.delete(each.request);
      return;
    }
    const transfer = transferOf(state);
    const isOngoing = transfer !== null && this.transferCounts[node] === each.serial;
    if (!isOngoing && !isResponseOwed) return;
    const latest = this.latest[node];
    if (isOngoing && latest !== undefined && latest.beganAt > each.beganAt) {
      // The transfer timed out and started again in the same step, so no visible state shows the gap.
      each.beganAt = latest.beganAt;
      each.deadline = latest.deadline;
      this.scheduleCheck(each, Math.max(view.now + 1, this.dueAt(node, latest.deadline)));
      return;
    }
    if (view.isPaused(node) || view.savingSince(node) >= 0) {
      this.scheduleCheck(each, view.now + this.slack);
      return;
    }
    this.report.violate('transfer-ends', {
      node,
      message: isOngoing
        ? `${view.name(node)} has still not ended the transfer to ${view.name(transfer.target)} that it started in term ${each.term}.`
        : `${view.name(node)} has not responded to the request for the transfer that it started in term ${each.term}.`,
      expected: `an end within the election timeout of ${this.timeout} µs`,
      since: each.beganAt,
      ...(isRequested && { request: each.request }),
      seen: `${isOngoing ? `the transfer, ${transfer.announced ? 'announced' : 'not announced'}` : 'no response'}, as ${state.role.kind} in term ${state.durable.term}`,
    });
  }
}

/** Returns whether an operator's request still waits for the result of a transfer that Raft has ended. */
function awaitsEndedTransfer(controller: ControllerState | undefined): boolean {
  if (controller === undefined || transferOf(controller.raft) !== null) return false;
  const { operations } = controller.membership.operating.serving;
  return operations.some(({ operation, waiting }) => waiting && operation.verb === 'transfer-leadership');
}

interface Transfer {
  readonly request: number;
  readonly target: number;
  /** Whether the leader has sent TimeoutNow to the target. */
  readonly announced: boolean;
}

/**
 * Returns whether two states describe the same transfer. The request id is not enough, because all transfers
 * that a leader starts by itself share one id.
 */
function isSame(before: Transfer, now: Transfer): boolean {
  if (before.request !== now.request || before.target !== now.target) return false;
  return now.announced || !before.announced;
}

/** Returns the transfer that a member is carrying out, as leader or as former leader, or null. */
function transferOf(state: MemberState): Transfer | null {
  const { role } = state;
  return role.kind === 'leader' || role.kind === 'follower' ? role.transfer : null;
}
