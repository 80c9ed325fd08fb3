import type {
  MembershipMessage,
  MembershipNote,
  MembershipResponse,
} from '../../../core/controller/index.ts';
import type { Micros, ViolationDetail } from '../../../sim/index.ts';
import type { Reporter, View } from '../cluster.ts';
import type { Connectivity } from '../availability/connectivity.ts';
import { Waits } from '../time/waits.ts';
import type { Wait } from '../time/waits.ts';
import { STEPS } from './join-progress.ts';
import type { JoinAudit, JoinStep } from './join-progress.ts';

type JoinEndNote = Extract<MembershipNote, { kind: 'join-ended' }>;

/**
 * Checks join-bounded: join requests and the steps of a join keep their timeouts. Also checks the part of
 * join-refusals-explained that requires a log line for every refusal.
 */
export class JoinDeadlines {
  private readonly view: View;
  private readonly report: Reporter;
  /** The waits for responses, by request, and for the ends of steps, by leader. */
  private readonly responses: Waits;
  private readonly steps: Waits;
  private readonly timeout: Micros;
  private readonly stepTimeout: Micros;
  /** By id: the join requests that have no response yet, with the true time of their arrival. */
  private readonly requests = new Map<number, { readonly target: number; readonly requestedAt: Micros }>();
  /** By leader: the number of the join whose step has begun last. */
  private readonly joins: number[] = [];
  /** By `node/outcome`: the true time at which a join of that node was last logged with that outcome. */
  private readonly loggedAt = new Map<string, Micros>();

  constructor(
    view: View,
    report: Reporter,
    connectivity: Connectivity,
    { timeout, stepTimeout }: { readonly timeout: Micros; readonly stepTimeout: Micros },
  ) {
    this.view = view;
    this.report = report;
    this.responses = new Waits(view, report, connectivity);
    this.steps = new Waits(view, report, connectivity);
    this.timeout = timeout;
    this.stepTimeout = stepTimeout;
  }

  /** Starts the deadline of a join request that a node has received. */
  onRequest(node: number, id: number, target: number): void {
    this.requests.set(id, { target, requestedAt: this.view.now });
    // The controller of the foreign cluster only responds to checks.
    if (this.view.isMember(node)) this.responses.start(this.expectResponse(node, id, target), id);
  }

  /** Ends the deadline of a join request, and checks that a refusal was logged and explained. */
  onResponse(node: number, id: number, { outcome }: Extract<MembershipResponse, { kind: 'joined' }>): void {
    const request = this.requests.get(id);
    if (request === undefined) return;
    this.requests.delete(id);
    this.responses.cancel(id);
    this.report.exercise('join-bounded');
    if (outcome.kind !== 'refused') return;
    const { code, found, remedy } = outcome.refusal;
    this.report.exercise('join-refusals-explained');
    const loggedAt = this.loggedAt.get(`${request.target}/${code}`) ?? -1;
    if (loggedAt >= request.requestedAt && found !== '' && remedy.endsWith('.')) return;
    this.report.violate('join-refusals-explained', {
      node,
      others: [request.target],
      message: `${this.view.name(node)} refuses the join of ${this.view.name(request.target)} with ${code}, and no node has logged the reason.`,
      expected: 'a log line for the refusal, and a response that states the finding and the hint',
      seen: `finding '${found}', hint '${remedy}'${loggedAt < request.requestedAt ? ', no log line' : ''}`,
    });
  }

  /** Records that a node has logged the outcome of a join. */
  onJoinEnd(logger: number, { join, node, outcome }: JoinEndNote): void {
    this.loggedAt.set(`${node}/${outcome}`, this.view.now);
    if (this.joins[logger] === join) this.clearStep(logger);
  }

  /**
   * Starts the deadline of the first step when a leader sends a check for a new join. A retry keeps the
   * deadline.
   */
  onCheckSent(node: number, { join, layer }: Extract<MembershipMessage, { kind: 'join-check' }>): void {
    if (!this.steps.has(node) || this.joins[node] !== join) this.startStep(node, join, layer);
  }

  /**
   * Starts the deadline of the next step, or clears the deadline, when a leader logs the result of a step.
   */
  onAudit(node: number, { join, layer, outcome }: JoinAudit): void {
    if (this.steps.has(node)) this.report.exercise('join-bounded');
    const next = STEPS[STEPS.indexOf(layer) + 1];
    if (outcome !== 'passed' || next === undefined || next === 'binding') this.clearStep(node);
    else this.startStep(node, join, next);
  }

  /** Discards the step deadline of a node whose join has ended or that no longer leads. */
  clearStep(node: number): void {
    this.steps.cancel(node);
  }

  private startStep(node: number, join: number, step: JoinStep): void {
    this.joins[node] = join;
    this.steps.start(this.expectStepEnd(node, step), node);
  }

  private *expectResponse(node: number, request: number, target: number): Wait {
    const since = this.view.now;
    yield* this.responses.untilActed(node, this.timeout);
    this.violate(node, target, `has not responded to the request to join ${this.view.name(target)}`, {
      expected: `a response within ${this.timeout} µs`,
      seen: 'none',
      since,
      request,
    });
  }

  private *expectStepEnd(node: number, step: JoinStep): Wait {
    const since = this.view.now;
    yield* this.steps.untilActed(node, this.stepTimeout);
    this.violate(node, node, `is still in the ${step} step of a join`, {
      expected: `at most ${this.stepTimeout} µs`,
      seen: 'the step has not ended',
      since,
    });
  }

  private violate(
    node: number,
    target: number,
    what: string,
    detail: Pick<ViolationDetail, 'expected' | 'seen' | 'since' | 'request'>,
  ): void {
    const message = `${this.view.name(node)} ${what}.`;
    this.report.violate('join-bounded', { node, others: [target], message, ...detail });
  }
}
