import { isInternal } from '../../../core/controller/index.ts';
import { asMember } from '../../raft-cluster/types.ts';
import type { MemberState, Reporter, View, ClusterContext } from '../cluster.ts';

/** A transfer that a member has in hand. */
interface Transferring {
  readonly node: number;
  /** The node's start in which it began. */
  readonly start: number;
  readonly term: number;
  /** Which of the node's transfers it is: what a leader begins by itself has no request to tell it by. */
  readonly serial: number;
  /** The request that asked for it, or -1. */
  readonly request: number;
  /** True time at which it began. */
  began: number;
  /** When it must be over, by the node's clock. */
  deadline: number;
  /** True time from which on that is judged. */
  due: number;
}

/**
 * transfer-ends: a member that has begun to hand its leadership over has done so, or given up, an election timeout later
 * on its own clock, as long as it runs, and has answered who asked for it. While it lasts, writes are refused. Once it is
 * announced there may be another leader, so a leader that has announced it never just goes on.
 */
export class TransferDeadline {
  private readonly view: View;
  private readonly report: Reporter;
  private readonly timeout: number;
  private readonly slack: number;
  private open: Transferring[] = [];
  /** How many transfers each node has begun. */
  private readonly begun: number[] = [];
  /** When each node last said that it begins a transfer, and when that one must be over. */
  private readonly latest: (Pick<Transferring, 'began' | 'deadline'> | undefined)[] = [];
  /** The requests that asked for a transfer and have no answer yet. */
  private readonly unanswered = new Set<number>();

  constructor(context: ClusterContext, view: View, report: Reporter) {
    this.view = view;
    this.report = report;
    this.timeout = context.options.electionTimeout;
    // The timer may have to wait for saves.
    this.slack = 10_000 + 4 * context.profile.disk.latency[1];
  }

  /** A leader's role has changed. */
  changed(node: number, was: MemberState, now: MemberState): void {
    const transfer = transferOf(now);
    const before = transferOf(was);
    const goesOn = before !== null && transfer !== null && isSame(before, transfer);
    if (!goesOn) this.wentOn(node, was, now);
    if (transfer === null || goesOn) return;
    const { view } = this;
    const deadline = view.localClock(node) + this.timeout;
    const due = this.dueAt(node, deadline);
    const serial = (this.begun[node] ?? 0) + 1;
    this.begun[node] = serial;
    const { request } = transfer;
    if (request >= 0 && !isInternal(request)) this.unanswered.add(request);
    const term = now.durable.term;
    this.open.push({ node, start: view.starts(node), term, serial, request, began: view.now, deadline, due });
    this.report.wakeAt(due);
  }

  /** A leader says that it begins a transfer. */
  started(node: number): void {
    this.latest[node] = { began: this.view.now, deadline: this.view.localClock(node) + this.timeout };
  }

  /** True time at which a deadline by a node's clock is judged, if the clock goes on as fast as now. */
  private dueAt(node: number, deadline: number): number {
    return this.view.trueTimeOf(node, deadline) + this.slack;
  }

  /** A request has been answered. */
  answered(request: number): void {
    if (this.unanswered.size > 0) this.unanswered.delete(request);
  }

  /** A leader has the transfer of before in hand no more, and leads on. */
  private wentOn(node: number, was: MemberState, now: MemberState): void {
    const before = transferOf(was);
    if (before?.announced !== true || now.role.kind !== 'leader') return;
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
      // The clock may have run slower since.
      const due = this.dueAt(each.node, each.deadline);
      if (due > now) this.judgeAt(each, due);
      else this.judge(each);
    }
  }

  private judgeAt(each: Transferring, due: number): void {
    each.due = due;
    this.open.push(each);
    this.report.wakeAt(due);
  }

  private judge(each: Transferring): void {
    const { view } = this;
    const { node } = each;
    const state = asMember(view.state(node));
    this.report.exercise('transfer-ends');
    const owed = this.unanswered.has(each.request);
    if (state === undefined || view.starts(node) !== each.start) {
      this.unanswered.delete(each.request);
      return;
    }
    const transfer = transferOf(state);
    const lasts = transfer !== null && this.begun[node] === each.serial;
    if (!lasts && !owed) return;
    const latest = this.latest[node];
    if (lasts && latest !== undefined && latest.began > each.began) {
      // It timed out, and was begun again in the same step: no state in between shows that.
      each.began = latest.began;
      each.deadline = latest.deadline;
      this.judgeAt(each, Math.max(view.now + 1, this.dueAt(node, latest.deadline)));
      return;
    }
    if (view.isPaused(node) || view.savingSince(node) >= 0) {
      this.judgeAt(each, view.now + this.slack);
      return;
    }
    this.report.violate('transfer-ends', {
      node,
      message: lasts
        ? `${view.name(node)} has still not ended the transfer to ${view.name(transfer.target)} that it started in term ${each.term}.`
        : `${view.name(node)} has not responded to the request for the transfer that it started in term ${each.term}.`,
      expected: `an end within the election timeout of ${this.timeout} µs`,
      seen: `${lasts ? `the transfer, ${transfer.announced ? 'announced' : 'not announced'}` : 'no response'}, as ${state.role.kind} in term ${state.durable.term}`,
    });
  }
}

interface Transfer {
  readonly request: number;
  readonly target: number;
  readonly announced: boolean;
}

/** Whether a transfer is still the one of before. What a leader begins by itself has the same number every time. */
function isSame(before: Transfer, now: Transfer): boolean {
  if (before.request !== now.request || before.target !== now.target) return false;
  return now.announced || !before.announced;
}

/** The transfer that a member has in hand, as leader or after it. */
function transferOf(state: MemberState): Transfer | null {
  const { role } = state;
  return role.kind === 'leader' || role.kind === 'follower' ? role.transfer : null;
}
