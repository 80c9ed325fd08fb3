import { limitOf } from '../../../../core/controller/index.ts';
import type { Micros } from '../../../../sim/index.ts';
import { memberNodes } from '../../../observers/facts/members.ts';
import type { ClusterTypes } from '../../../nodes/raft-cluster/types.ts';
import type {
  ClusterContext,
  ClusterFamily,
  ClusterMonitor,
  Payload,
  Reporter,
  View,
} from '../../cluster.ts';
import { declared } from '../../declaration.ts';
import {
  OCCUPIED,
  hasUnboundMember,
  initReasons,
  isStartingJoin,
  joinReasons,
  operatorReasons,
} from './reasons.ts';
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
  {
    id: 'refusals-are-true',
    sentence:
      'An init, a removal, a change of suffrage or a transfer is refused, and a client is told BUSY, only for a reason that is true, or was true while the request waited.',
    requirements: ['S0.3'],
    kind: 'always',
  },
]);

/** These codes refuse nothing: they say that the outcome is unknown. */
const UNKNOWN_OUTCOMES: readonly string[] = ['TIMEOUT', 'NO_LEADER'];

const FULL_QUEUE = 'too many requests at this controller';

/** Returns the family of properties that compare the reason of each refusal with the simulator's record. */
export function refusals(context: ClusterContext): ClusterFamily {
  return {
    name: 'refusals',
    properties: REFUSALS,
    monitor: (view, report) => new RefusalMonitor(new RefusalRecord(context, view), report),
  };
}

/** Checks a refusal where it is decided. A leader's are taken from its log, which also has the joins that nodes request themselves. */
class RefusalMonitor implements ClusterMonitor {
  readonly sendsOf = ['join-check'];
  readonly parts: readonly ClusterMonitor[];
  private readonly record: RefusalRecord;
  private readonly view: View;
  private readonly report: Reporter;
  /** By leader: its join in progress. */
  private readonly joins = new Map<number, StartedJoin>();
  /** By controller and request id: the true time and the event in which a request without a response has arrived. */
  private readonly open = new Map<number, Map<number, { readonly at: Micros; readonly event: number }>>();

  constructor(record: RefusalRecord, report: Reporter) {
    this.record = record;
    this.view = record.view;
    this.report = report;
    this.parts = [record];
  }

  onStart(node: number): void {
    this.joins.delete(node);
    if (this.view.isMember(node)) this.open.set(node, new Map());
  }

  onSend(leader: number, node: number, payload: Payload): void {
    if (payload.kind === 'join-check' && this.joins.get(leader)?.join !== payload.join)
      this.joins.set(leader, this.startingNow(payload.join, node));
  }

  onNote(node: number, note: ClusterTypes['Note']): void {
    if (note.kind === 'leadership-gained') this.joins.delete(node);
    else if (note.kind === 'join-ended') this.onJoinEnd(node, note);
    else if (note.kind === 'operator-wish' && note.outcome.kind === 'done')
      this.report.exercise('refusals-are-true');
    else if (note.kind === 'operator-wish' && note.outcome.kind === 'refused') {
      const { code } = note.outcome.refusal;
      if (!UNKNOWN_OUTCOMES.includes(code))
        this.check(
          node,
          `${note.wish.verb} with ${code}`,
          operatorReasons(this.record, node, note.wish, code),
        );
    }
  }

  onRequest(node: number, id: number, body: ClusterTypes['Request']): void {
    if (body.kind !== 'api-outage')
      this.open.get(node)?.set(id, { at: this.view.now, event: this.view.events });
  }

  onRespond(node: number, id: number, body: ClusterTypes['Response']): void {
    const { record } = this;
    const open = this.open.get(node);
    const arrival = open?.get(id);
    if (open === undefined || arrival === undefined) return;
    const from = arrival.at;
    open.delete(id);
    if (body.kind === 'init-refused')
      this.check(node, `init with ${body.code}`, initReasons(record, node, body.code, from));
    else if (
      body.kind === 'operated' &&
      body.outcome.kind === 'refused' &&
      body.outcome.refusal.code === 'BUSY'
    )
      this.check(node, 'an operator with BUSY', [[FULL_QUEUE, open.size >= this.maxPending]]);
    else if (body.kind === 'refused' && body.reason === 'BUSY')
      this.check(node, 'a client with BUSY', [
        [
          'a forwarded read without a response',
          // No time passes between the steps in which a node handles what has arrived during its pause.
          record.context.controller?.forwarding === true && this.view.events > arrival.event,
        ],
        [OCCUPIED, memberNodes(this.view).some((each) => record.wasOccupied(each, from))],
      ]);
  }

  private get maxPending(): number {
    return limitOf('forwardedRequests', this.record.context.controller ?? {});
  }

  private onJoinEnd(leader: number, note: JoinEnd): void {
    const { join, node, outcome, found } = note;
    const running = this.joins.get(leader);
    if (running?.join === join) this.joins.delete(leader);
    const hasJoined = outcome === 'joined' || outcome === 'repeated';
    if (hasJoined) this.report.exercise('join-refusals-are-true');
    if (hasJoined || UNKNOWN_OUTCOMES.includes(outcome)) return;
    const reasons: Reasons =
      join < 0 && outcome === 'JOIN_IN_PROGRESS'
        ? [
            [
              'another unfinished join',
              running !== undefined ||
                isStartingJoin(this.record, leader) ||
                hasUnboundMember(this.record, leader, node),
            ],
            [FULL_QUEUE, (this.open.get(leader)?.size ?? 0) >= this.maxPending],
          ]
        : joinReasons(
            this.record,
            leader,
            note,
            running?.join === join ? running : this.startingNow(join, node),
          );
    this.check(leader, `the join of ${this.view.name(node)} with ${outcome} (${found})`, reasons, node);
  }

  private startingNow(join: number, node: number): StartedJoin {
    return { join, from: this.view.now, fromAtNode: this.view.localClock(node) };
  }

  /** `joining` is the node whose join is refused, if the request is a join. */
  private check(node: number, what: string, reasons: Reasons, joining?: number): void {
    const property = joining === undefined ? 'refusals-are-true' : 'join-refusals-are-true';
    this.report.exercise(property);
    if (reasons.some(([, isTrue]) => isTrue)) return;
    this.report.violate(property, {
      node,
      others: joining === undefined || joining === node ? [] : [joining],
      message: `${this.view.name(node)} refuses ${what}, for a reason that is not true.`,
      expected: reasons.map(([reason]) => reason).join(', or ') || 'a code that applies to this request',
      seen: 'nothing of the kind during the request',
    });
  }
}
