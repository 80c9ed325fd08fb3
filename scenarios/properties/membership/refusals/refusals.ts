import { limitOf } from '../../../../core/controller/index.ts';
import type { Micros } from '../../../../sim/index.ts';
import { memberNodes } from '../../../observers/facts/members.ts';
import { Checker, familyOf } from '../../checker.ts';
import type { Note, Payload, Request, Response } from '../../cluster.ts';
import { always, declared } from '../../declaration.ts';
import { isVague } from '../../reporting/outputs/output-record.ts';
import type { Wait } from '../../time/waits.ts';
import { OCCUPIED, hasUnfinishedJoin, initReasons, joinReasons, operatorReasons } from './reasons.ts';
import type { JoinEnd, Reasons, StartedJoin } from './reasons.ts';
import { RefusalRecord } from './refusal-record.ts';

const REFUSALS = declared({ tier: 'guarantee', subject: 'cluster' }, [
  {
    id: 'join-refusals-are-true',
    subject: 'join-validation',
    sentence: 'A join is refused only with a code whose reason was true at some time during that join.',
    requirements: ['S2.6'],
    kind: 'always',
  },
  always(
    'refusals-are-true',
    'An init, a removal, a change of suffrage or a transfer is refused, and a client is told BUSY, only for a reason that is true, or was true while the request waited.',
    ['S0.3'],
  ),
]);

const FULL_QUEUE = 'too many requests at this controller';

/**
 * Checks join-refusals-are-true and refusals-are-true: a refusal's code has a reason that was true during the request,
 * by the simulator's record. This includes the joins that nodes request themselves. No fault exempts it, but TIMEOUT
 * and NO_LEADER are exempt because they leave the outcome open. Of the refusals to clients, only BUSY is checked.
 */
class RefusalMonitor extends Checker {
  readonly sendsOf = ['join-check'];
  private readonly record = this.shared(RefusalRecord);
  private readonly maxPending = limitOf('forwardedRequests', this.controller);
  /** By leader: its join in progress. */
  private readonly joins = new Map<number, StartedJoin>();
  /** By leader: the number of the last join that it has begun. */
  private readonly lastBegun = new Map<number, number>();
  /** By controller and request id: the true time and the event in which a request without a response has arrived. */
  private readonly open = new Map<number, Map<number, { readonly at: Micros; readonly event: number }>>();

  onStart(node: number): void {
    this.joins.delete(node);
    if (this.view.isMember(node)) this.open.set(node, new Map());
  }

  onSend(leader: number, node: number, payload: Payload): void {
    if (payload.kind !== 'join-check' || this.joins.get(leader)?.join === payload.join) return;
    this.joins.set(leader, this.startingNow(payload.join, node));
    this.lastBegun.set(leader, payload.join);
  }

  onNote(node: number, note: Note): void {
    if (note.kind === 'leadership-gained') this.joins.delete(node);
    else if (note.kind === 'join-ended') this.onJoinEnd(node, note);
    if (note.kind !== 'operator-wish') return;
    const { wish, outcome } = note;
    if (outcome.kind === 'done') return this.report.exercise('refusals-are-true');
    const { code } = outcome.refusal;
    if (!isVague(code))
      this.check(node, `${wish.verb} with ${code}`, operatorReasons(this.record, node, wish, code));
  }

  onRequest(node: number, id: number, body: Request): void {
    if (body.kind !== 'api-outage')
      this.open.get(node)?.set(id, { at: this.view.now, event: this.view.events });
  }

  onRespond(node: number, id: number, body: Response): void {
    const { record } = this;
    const open = this.open.get(node);
    const arrival = open?.get(id);
    if (open === undefined || arrival === undefined) return;
    const from = arrival.at;
    open.delete(id);
    const refusal = body.kind === 'operated' && body.outcome.kind === 'refused' ? body.outcome.refusal : null;
    if (body.kind === 'init-refused')
      this.check(node, `init with ${body.code}`, initReasons(record, node, body.code, from));
    else if (refusal?.code === 'BUSY')
      this.check(node, 'an operator with BUSY', [[FULL_QUEUE, open.size >= this.maxPending]]);
    else if (body.kind === 'refused' && body.reason === 'BUSY')
      this.check(node, 'a client with BUSY', [
        // No time passes between the steps in which a node handles what has arrived during its pause.
        [
          'a forwarded read without a response',
          this.controller.forwarding && this.view.events > arrival.event,
        ],
        [OCCUPIED, memberNodes(this.view).some((each) => record.wasOccupied(each, from))],
      ]);
  }

  private onJoinEnd(leader: number, note: JoinEnd): void {
    const { join, node, outcome, found } = note;
    const running = this.joins.get(leader);
    if (running?.join === join) this.joins.delete(leader);
    if (outcome === 'joined' || outcome === 'repeated') return this.report.exercise('join-refusals-are-true');
    if (isVague(outcome)) return;
    const what = `the join of ${this.name(node)} with ${outcome} (${found})`;
    if (join < 0 && outcome === 'JOIN_IN_PROGRESS')
      return this.waits.start(this.expectOtherJoin(leader, node, what));
    const started = running?.join === join ? running : this.startingNow(join, node);
    this.check(leader, what, joinReasons(this.record, leader, note, started), node);
  }

  private *expectOtherJoin(leader: number, node: number, what: string): Wait {
    const hasOther = (): boolean => this.joins.has(leader) || hasUnfinishedJoin(this.view, leader, node);
    const isFull = (this.open.get(leader)?.size ?? 0) >= this.maxPending;
    // The refusing step may have begun that join, which shows only once the step's saves are durable.
    const before = this.lastBegun.get(leader);
    if (!isFull && !hasOther()) {
      yield* this.waits.whileUp(leader, this.view.now);
      if (this.connectivity.time.isBusy(leader)) yield* this.waits.untilServed(leader);
    }
    const reasons: Reasons = [
      ['another unfinished join', hasOther() || this.lastBegun.get(leader) !== before],
      [FULL_QUEUE, isFull],
    ];
    this.check(leader, what, reasons, node);
  }

  private startingNow(join: number, node: number): StartedJoin {
    return { join, from: this.view.now, fromAtNode: this.view.localClock(node) };
  }

  /** `joining` is the node whose join is refused, if the request is a join. */
  private check(node: number, what: string, reasons: Reasons, joining?: number): void {
    const property = joining === undefined ? 'refusals-are-true' : 'join-refusals-are-true';
    this.report.exercise(property);
    if (reasons.some(([, isTrue]) => isTrue)) return;
    this.blame(property, node, `refuses ${what}, for a reason that is not true`, {
      others: joining === undefined ? [] : [joining],
      expected: reasons.map(([reason]) => reason).join(', or ') || 'a code that applies to this request',
      seen: 'nothing of the kind during the request',
    });
  }
}

/** The properties that compare the reason of each refusal with the simulator's record. */
export const refusals = familyOf('refusals', REFUSALS, RefusalMonitor);
