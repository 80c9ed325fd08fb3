import { isInternal } from '../../../core/controller/index.ts';
import type { ControllerState } from '../../../core/controller/index.ts';
import type { Transfer } from '../../../core/raft/index.ts';
import { asController } from '../../nodes/raft-cluster/types.ts';
import type { Micros } from '../../../sim/index.ts';
import { transferWithin } from '../bounds.ts';
import type { MemberState } from '../cluster.ts';
import type { Wait } from '../time/waits.ts';
import { Checker } from '../checker.ts';
import type { ClusterTypes } from '../../nodes/raft-cluster/types.ts';

/**
 * Checks transfer-ends: within an election timeout by its own clock, a member that has started a leadership transfer
 * has completed or abandoned it, and has responded to the requester. The deadline matters because writes are rejected
 * during a transfer. Pauses and saves postpone it, and a member that goes down is exempt.
 *
 * After TimeoutNow there may be another leader, so a leader that has sent it must never abandon the transfer and keep
 * leading.
 */
export class TransferDeadline extends Checker {
  private readonly timeout = transferWithin(this.context.options);
  /** By node: its latest transfer, in the state in which that began. */
  private readonly latest: Transfer[] = [];
  /** By node: the local time at which it has last logged the start of a transfer. */
  private readonly loggedAt: Micros[] = [];
  /** The ids of the transfer requests that have no response yet. */
  private readonly pendingRequests = new Set<number>();

  /** Handles a change of a leader's transfer state, and starts the deadline of a new transfer. */
  onTransferChange(node: number, was: MemberState, now: MemberState): void {
    const transfer = transferOf(now);
    const before = transferOf(was);
    const isSameTransfer = before !== null && transfer !== null && isSame(before, transfer);
    if (!isSameTransfer) this.checkAbandonment(node, was, now);
    if (transfer === null || isSameTransfer) return;
    this.latest[node] = transfer;
    if (transfer.request >= 0 && !isInternal(transfer.request)) this.pendingRequests.add(transfer.request);
    this.waits.start(this.expectEnd(node, transfer, now.durable.term));
  }

  onNote(node: number, note: ClusterTypes['Note']): void {
    if (note.kind === 'transfer-started') this.loggedAt[node] = this.view.localClock(node);
  }

  onRespond(_node: number, request: number): void {
    this.pendingRequests.delete(request);
  }

  private checkAbandonment(node: number, was: MemberState, now: MemberState): void {
    const before = transferOf(was);
    if (before?.announced !== true) return;
    this.report.exercise('transfer-ends');
    if (now.role.kind !== 'leader') return;
    this.violate('transfer-ends', node, {
      others: [before.target],
      message: `${this.name(node)} still leads in term ${now.durable.term}, although it has sent TimeoutNow to ${this.name(before.target)}.`,
      expected: 'it steps down, because there may be another leader',
      seen: `still leader, with ${transferOf(now) === null ? 'no' : 'another'} transfer`,
    });
  }

  private *expectEnd(node: number, begun: Transfer, term: number): Wait {
    const { view, waits } = this;
    const beganAt = view.localClock(node);
    const ongoing = (): Transfer | null => {
      const state = this.stateOf(node);
      return state !== undefined && this.latest[node] === begun ? transferOf(state) : null;
    };
    const since = yield* waits.untilOverdue(node, this.timeout, () => {
      this.report.exercise('transfer-ends');
      // A transfer can time out and start again in the same step, so that only the log shows the gap.
      if (ongoing() !== null) return Math.max(beganAt, this.loggedAt[node] ?? 0);
      const isOwed =
        this.pendingRequests.has(begun.request) || awaitsEndedTransfer(asController(view.state(node)));
      return isOwed ? beganAt : null;
    });
    const [state, transfer] = [this.stateOf(node), ongoing()];
    if (since === null || state === undefined) return;
    this.violate('transfer-ends', node, {
      message: transfer
        ? `${this.name(node)} has still not ended the transfer to ${this.name(transfer.target)} that it started in term ${term}.`
        : `${this.name(node)} has not responded to the request for the transfer that it started in term ${term}.`,
      expected: `an end within the election timeout of ${this.timeout} µs`,
      since: waits.trueTimeOfPast(node, since),
      ...(this.pendingRequests.has(begun.request) && { request: begun.request }),
      seen: `${transfer ? `the transfer, ${transfer.announced ? 'announced' : 'not announced'}` : 'no response'}, as ${state.role.kind} in term ${state.durable.term}`,
    });
  }
}

/** Returns whether an operator's request still waits for the result of a transfer that Raft has ended. */
function awaitsEndedTransfer(controller: ControllerState | undefined): boolean {
  if (controller === undefined || transferOf(controller.raft) !== null) return false;
  const { operations } = controller.membership.operating.serving;
  return operations.some(({ operation, waiting }) => waiting && operation.verb === 'transfer-leadership');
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
export function transferOf({ role }: MemberState): Transfer | null {
  return role.kind === 'leader' || role.kind === 'follower' ? role.transfer : null;
}
